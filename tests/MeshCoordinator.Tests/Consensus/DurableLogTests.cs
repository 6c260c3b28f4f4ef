using DotNext.IO.Log;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.MeshCoordinator.Consensus;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

public sealed class DurableLogTests
{
    [Fact]
    public async Task A_follower_that_is_killed_after_its_answer_comes_back_with_what_it_confirmed()
    {
        var folder = Directory.CreateTempSubdirectory("planetary-wal-");
        try
        {
            for (var entry = 1; entry <= 20; entry++)
            {
                await using var log = Open(folder, $"{entry - 1}");
                IAuditTrail<IRaftLogEntry> asTheClusterSeesIt = log;
                await asTheClusterSeesIt.AppendAsync(new LogEntryProducer<EmptyLogEntry>(new EmptyLogEntry { Term = 1 }), entry, false, CancellationToken.None);

                // What a kill in this moment leaves behind.
                Copy(Path.Combine(folder.FullName, $"{entry - 1}"), Path.Combine(folder.FullName, $"{entry}"));

                await using var again = Open(folder, $"{entry}");
                Assert.Equal(entry, again.LastEntryIndex);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static DurableLog Open(DirectoryInfo folder, string copy) => new(
        new WriteAheadLog.Options { Location = Path.Combine(folder.FullName, copy) },
        new MeshStateMachine(new DirectoryInfo(Path.Combine(folder.FullName, "snapshots")), 1000, () => { }, NullLogger.Instance));

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = file.Replace(from, to, StringComparison.Ordinal);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }
}
