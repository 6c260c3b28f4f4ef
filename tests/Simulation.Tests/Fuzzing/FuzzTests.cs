using PlanetarySurvival.Contracts.Tests.Fuzzing;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Tests.Scenarios;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Tests.Fuzzing;

/// <summary>Mutates what a busy mesh sent and wrote. Whatever a server accepts of it must not make a later tick throw either.</summary>
[Trait("Tier", "2")]
public sealed class FuzzTests
{
    private const long MicrosecondsPerTick = 11_111;
    private static readonly Planet Planet = new(7, 8000);

    [Fact]
    public void No_peer_frame_makes_a_server_throw()
    {
        foreach (var seed in Sweep.Seeds(60, 2))
        {
            var frames = new Dictionary<byte, List<byte[]>>();
            var random = new Random(seed);
            var mesh = new Scenario(servers: 2, seed, editedChunksKept: 0);
            var (sender, victim) = (mesh.Servers["game-server-0"], mesh.Servers["game-server-1"].Simulation);
            mesh.Carries = (from, _, frame) =>
            {
                if (from == sender && (frames.TryGetValue(frame[0], out var known) || frames.TryAdd(frame[0], known = [])))
                    known.Add(frame);
                return true;
            };
            Play(mesh);
            Assert.True(frames.Count >= 10, string.Join(' ', frames.Keys));

            // A higher epoch in a header makes the server ignore all later frames of that region, so headers are changed last.
            var (kinds, tick) = (frames.Values.ToArray(), (long)mesh.Tick);
            for (var i = 0; i < 30_000; i++)
            {
                var frame = Mutate(kinds[random.Next(kinds.Length)], random, keptBytes: i < 20_000 ? 21 : 0);
                if (frame.Length > 0 && random.Next(20) == 0)
                    frame[0] = (byte)random.Next(1, victim.Context.Frames.Types.Count() + 8);
                Survive(frame, seed, () => victim.PeerMessage(sender.Name, sender.Incarnation, frame));
                if (i % 100 == 0)
                    Survive(frame, seed, () => Step(victim, ++tick));
            }
        }
    }

    [Fact]
    public void No_journal_record_makes_recovery_or_the_recovered_region_throw()
    {
        var (copies, opened) = (new List<byte[]>(), 0);
        var mesh = new Scenario(servers: 1, seed: 5, hasDisks: true);
        mesh.Journaled = bytes =>
        {
            if (JournalRecord.TryRead(bytes, out var record) && record is { BeginsCopy: true, CompletesCopy: true, Count: > 3 })
                copies.Add(bytes);
        };
        Play(mesh);

        for (var seed = 0; seed < Soak.Or(10_000, 300_000); seed++)
        {
            var bytes = Mutate(copies, new Random(seed), keptBytes: 0);
            Survive(bytes, seed, () => opened += TryOpen(bytes) ? 1 : 0);
        }

        Assert.True(opened > 100, $"Only {opened} mutations were accepted.");
    }

    [Fact]
    public void No_journal_file_makes_its_reader_throw_or_return_a_record_that_was_not_written()
    {
        var (records, file) = (new HashSet<string>(), new List<byte>([.. JournalFormat.Beginning, .. JournalFormat.CommitMarker(1)]));
        var mesh = new Scenario(servers: 1, seed: 5, hasDisks: true);
        mesh.Journaled = bytes =>
        {
            byte[] frame = [.. new byte[JournalFormat.FrameHeaderSize], .. bytes];
            JournalFormat.Seal(frame);
            if (file.Count + frame.Length < 2000 && records.Add(Convert.ToHexString(bytes.AsSpan(JournalRecord.HeaderSize))))
                file.AddRange([.. frame, .. JournalFormat.CommitMarker(1)]);
        };
        mesh.Join(1);
        mesh.Run(90);

        for (var seed = 0; seed < 5000; seed++)
        {
            for (var reader = new JournalReader(Mutation.Of([[.. file]], new Random(seed))); reader.Next();)
                Assert.True(reader.Damage is not null || records.Contains(Convert.ToHexString(reader.Record.Entries)), $"seed {seed}");
        }
    }

    private static void Play(Scenario mesh)
    {
        for (var id = 1ul; id <= 6; id++)
            DiggersTests.Digger(mesh, id);
        mesh.Run(12 * 90);
    }

    // Most changes of length fail in the decoder. Values that are overwritten in place reach the logic behind it.
    private static byte[] Mutate(List<byte[]> inputs, Random random, int keptBytes)
    {
        var original = inputs[random.Next(inputs.Count)];
        if (random.Next(3) == 0 || original.Length <= keptBytes)
            return [.. original.Take(keptBytes), .. Mutation.Of([original, inputs[random.Next(inputs.Count)]], random).Skip(keptBytes)];

        var bytes = original.ToArray();
        for (var changes = random.Next(1, 4); changes > 0; changes--)
        {
            var at = random.Next(keptBytes, bytes.Length);
            bytes.AsSpan(at, Math.Min(1 << random.Next(4), bytes.Length - at))
                .Fill((byte)(random.Next(4) switch { 0 => 0, 1 => 0x7f, 2 => 0xff, _ => random.Next() }));
        }

        return bytes;
    }

    private static bool TryOpen(byte[] bytes)
    {
        if (!JournalRecord.TryRead(bytes, out var record) || record.Epoch != 1 || JournalReplay.Run(record.Region, 1, [bytes], Planet) is not { } state)
            return false;

        var incarnation = new Guid(1, 0, 0, new byte[8]);
        var server = new Simulation("a", incarnation, Planet, new SimulationOptions(), new TerrainOptions { RadiusMetres = 0, ChunksMax = 8 });
        server.JournalBegun();
        server.MapChanged(new MeshView(
            1, [new ServerView("a", incarnation, true, true, "", 1, "")],
            [new RegionView(state.Region, 2, "a", incarnation, null, default, false, true, false)]));
        _ = PlayerWhereabouts.In(state);
        server.RegionLoaded(new RegionLoad(state.Region, 2, SaveOutcome.Committed, IsNew: false, [], []) { Journaled = state });
        for (var tick = 1; tick <= 10; tick++)
            Step(server, tick);
        return true;
    }

    private static void Step(Simulation server, long tick)
    {
        foreach (var region in server.Regions)
            server.LeaseAnswered(new LeaseGrant(region.Id, region.Epoch, LeaseAnswer.Granted, tick * MicrosecondsPerTick));
        server.Step(new(tick * MicrosecondsPerTick, DateTimeOffset.UnixEpoch.AddYears(56)));
        server.Output.Clear();
    }

    private static void Survive(byte[] input, int seed, Action action)
    {
        try
        {
            action();
        }
        catch (Exception exception)
        {
            throw new InvalidOperationException($"Seed {seed} failed at or after the input {Convert.ToHexStringLower(input)}.", exception);
        }
    }
}
