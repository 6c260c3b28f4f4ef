using System.Net;
using System.Net.Sockets;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

/// <summary>Coordinators whose log holds what a newer build wrote, with real Raft and real files.</summary>
public sealed class UnreadableLogTests
{
    [Theory]
    [InlineData(new byte[] { 9, 0, 0 }, true)]
    [InlineData(new byte[] { 1, 1, 0, 200 }, false)]
    public async Task An_unreadable_entry_stops_the_coordinator_and_leaves_its_log_alone(byte[] entry, bool isCommitted)
    {
        await using var group = await StoppedAsync();
        var index = await AppendAsync(group, entry, isCommitted);

        // Every entry would be followed by a snapshot.
        group.EntriesPerSnapshot = 1;
        var reason = await StartUntilRefusedAsync(group);

        Assert.Contains($"Raft entry {index} (format version {entry[0]}, {entry.Length} bytes) cannot be read", reason);
        Assert.Null(group.Logs[0]!.Leading);
        Assert.Single(group.Logs[0]!.Applied.Servers);
        using (var client = new TcpClient())
            await Assert.ThrowsAsync<SocketException>(() => client.ConnectAsync(IPAddress.Loopback, group.PortOf(0)));
        await group.StopAsync(0);
        Assert.All(Snapshots(group), file => Assert.True(long.Parse(Path.GetFileName(file).Split('-')[0], null) < index, file));

        var files = FilesOf(group);
        Assert.Equal(reason, await StartUntilRefusedAsync(group));
        Assert.Equal(files, FilesOf(group));
    }

    [Fact]
    public async Task An_unreadable_snapshot_stops_the_coordinator()
    {
        await using var group = await StoppedAsync(entriesPerSnapshot: 1);
        foreach (var file in Snapshots(group))
            await File.WriteAllBytesAsync(file, [99, 0]);

        Assert.Matches(@"Raft snapshot \d+-\d+ \(format version 99", await StartUntilRefusedAsync(group));
    }

    [Fact]
    public async Task A_build_that_can_read_the_entry_goes_on_with_the_same_log()
    {
        await using var group = await StoppedAsync();
        var entry = MeshLogEntry.Write([Given.Registration(2)]);
        new UnreadableFile(LifeOf(group)).KeepEntry(await AppendAsync(group, entry, isCommitted: true), entry);

        await group.StartAllAsync();

        Assert.Equal(3, group.Logs[0]!.Applied.Servers.Count);
        Assert.Empty(Directory.GetFiles(LifeOf(group), "unreadable*"));
    }

    /// <summary>A single coordinator that has registered one server.</summary>
    private static async Task<RaftGroup> StoppedAsync(long entriesPerSnapshot = 50_000)
    {
        var group = new RaftGroup(size: 1) { Voters = 1, EntriesPerSnapshot = entriesPerSnapshot };
        await group.StartAllAsync();
        await Wait.UntilAsync(
            async () =>
            {
                await group.ProposeAsync(Given.Registration(0));
                return entriesPerSnapshot > 1 || Snapshots(group).Length > 0;
            },
            "the entry or a snapshot is written");
        await group.StopAsync(0);
        return group;
    }

    /// <summary>Appends an entry and a readable one after it, as a leader would have, and returns the index of the first.</summary>
    private static async Task<long> AppendAsync(RaftGroup group, byte[] entry, bool isCommitted)
    {
        var options = new WriteAheadLog.Options
        {
            Location = Path.Combine(LifeOf(group), "log"),
            ChunkSize = 1 << 20,
            HashAlgorithm = WriteAheadLog.IntegrityHashAlgorithm.Crc32,
        };
        await using var log = new WriteAheadLog(options, IStateMachine.CreateNoOp());
        var term = ((IPersistentState)log).Term;
        var index = await log.AppendAsync(new BinaryLogEntry { Term = term, Content = entry });
        var last = await log.AppendAsync(new BinaryLogEntry { Term = term, Content = MeshLogEntry.Write([Given.Registration(1)]) });
        if (isCommitted)
            await log.CommitAsync(last);
        await log.FlushAsync();
        return index;
    }

    private static async Task<string> StartUntilRefusedAsync(RaftGroup group)
    {
        await group.StartAsync(0);
        var running = group.Logs[0]!.ExecuteTask!;
        await Wait.UntilAsync(() => running.IsCompleted, "the coordinator stops");
        return (await Assert.ThrowsAsync<InvalidDataException>(() => running)).Message;
    }

    private static string LifeOf(RaftGroup group) => Assert.Single(Directory.GetDirectories(group.FolderOf(0)));

    // Finished ones are named index-term.
    private static string[] Snapshots(RaftGroup group) => Directory.GetFiles(Path.Combine(LifeOf(group), "snapshots"), "*-*");

    private static Dictionary<string, byte[]> FilesOf(RaftGroup group) =>
        Directory.GetFiles(group.FolderOf(0), "*", SearchOption.AllDirectories).ToDictionary(file => file, File.ReadAllBytes);
}
