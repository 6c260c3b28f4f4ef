using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Server;

/// <summary>
/// What an edit costs a server, from the input to the outputs: one region with a backup, players around the pole who stand and dig. The same ticks
/// without digging are taken off. Bytes are those of the log to the backup, of the ground to clients, and of the rows to the database.
/// </summary>
internal static class EditFigures
{
    private const int Players = 20;
    private const int Warm = 900;
    private const int Ticks = 3600;
    private const long MicrosecondsPerTick = 11_111;
    private const int MetresApart = 4 * WorldPosition.UnitsPerMetre;

    // On gentle ground, far enough from the pole for it to lie in one region.
    private static readonly ChunkId Middle = ChunkId.At(WorldPosition.FromMetres(200, 7990, 200));

    public static int Run()
    {
        var (quiet, calm) = Play(digs: false);
        var (busy, sent) = Play(digs: true);
        var edits = sent.Edits;
        Console.WriteLine(FormattableString.Invariant(
            $"{edits} edits of 1 m by {Players} players in {Ticks} ticks: {(busy - quiet) / 1000.0 / edits:0.0} us of thread time each;"));
        Console.WriteLine(FormattableString.Invariant(
            $"bytes each: {(sent.Log - calm.Log) / edits} log, {sent.Ground / edits} to {Players} clients together, {sent.Rows / edits} database"));
        return 0;
    }

    private static (long Nanos, Sent Sent) Play(bool digs)
    {
        var planet = new Planet(20261123, 8000);
        var (server, backup) = (Guid.NewGuid(), Guid.NewGuid());
        var simulation = new Simulation.Simulation("a", server, planet, new SimulationOptions(), new TerrainOptions());
        var seen = new Dictionary<int, uint>();
        var sent = new Sent();

        var region = Middle.Region();
        simulation.PeerUp("b", backup);
        simulation.MapChanged(new MeshView(
            1, [new ServerView("a", server, true, true, "", 1, ""), new ServerView("b", backup, true, true, "", 1, "")],
            [new RegionView(region, 1, "a", server, "b", backup, BackupSynced: true, Open: true, Moving: false)]));
        for (var i = 1; i <= Players; i++)
        {
            var ticket = new Ticket(new PlayerId((ulong)i), 1, DateTimeOffset.MaxValue, Guid.NewGuid(), default, false, "a", "x");
            simulation.ClientConnected(i, ticket, ConnectReason.Join);
        }

        long nanos = 0;
        Span<byte> packet = stackalloc byte[InputPacket.SizeMax];
        for (var tick = 1u; tick <= Warm + Ticks; tick++)
        {
            if (tick % 9 == 1)
                simulation.LeaseAnswered(new LeaseGrant(region, 1, LeaseAnswer.Granted, tick * MicrosecondsPerTick));
            for (var i = 1; i <= Players; i++)
            {
                var (x, z) = ((short)(tick * 7 % 2000 - 1000), (short)(tick * 13 % 2000 - 1000));
                var down = new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, x, -700, z, 0);
                var input = new PlayerInput(0, 0, 0, 0, 0, digs && (tick + (uint)i) % 45 == 0 ? down : default);
                var length = new InputPacket(new SnapshotsSeen(seen.GetValueOrDefault(i), 0), QuantisedPose.Standing, tick, [input]).Write(packet);
                simulation.ClientMessage(i, packet[..length]);
            }

            var start = ThreadClock.Nanos;
            simulation.Step(tick * MicrosecondsPerTick, DateTimeOffset.UnixEpoch);
            if (tick > Warm)
                nanos += ThreadClock.Nanos - start;
            HandOut(simulation, planet, backup, seen, tick > Warm ? sent : new Sent());
        }

        return (nanos, sent);
    }

    private static void HandOut(Simulation.Simulation simulation, Planet planet, Guid backup, Dictionary<int, uint> seen, Sent sent)
    {
        var output = simulation.Output;
        var answers = new List<byte[]>();
        foreach (var entry in output.Entries)
        {
            var bytes = output.Bytes(entry);
            if (entry.Peer is not null && bytes[0] == 1)
            {
                sent.Log += bytes.Length;
                answers.Add([2, .. bytes[2..26], 0]);
            }
            else if (entry.Peer is null)
            {
                Take(simulation, entry.Connection, bytes, seen, sent);
            }
        }

        var requests = output.Requests.ToArray();
        output.Clear();
        foreach (var answer in answers)
            simulation.PeerMessage("b", backup, answer);
        foreach (var request in requests)
            Answer(simulation, planet, request, sent);
    }

    private static void Take(Simulation.Simulation simulation, int connection, ReadOnlySpan<byte> bytes, Dictionary<int, uint> seen, Sent sent)
    {
        switch ((MessageKind)bytes[0])
        {
            case MessageKind.Snapshot:
                seen[connection] = BitConverter.ToUInt32(bytes[1..]);
                break;
            case MessageKind.Welcome:
                simulation.ClientMessage(connection, [(byte)MessageKind.GroundHeld, 0]);
                break;
            case MessageKind.GroundDelta:
                sent.Ground += bytes.Length;
                break;
            case MessageKind.ActionAnswer when ActionAnswer.TryRead(bytes, out var answer) && answer.Refusal == ActionRefusal.None:
                sent.Edits++;
                break;
        }
    }

    private static void Answer(Simulation.Simulation simulation, Planet planet, SimulationRequest request, Sent sent)
    {
        switch (request)
        {
            case LoadPlayer load:
                var (row, column) = ((long)load.Player.Value / 5, (long)load.Player.Value % 5);
                var place = planet.Surface(Middle.Origin.Offset(row * MetresApart, 0, column * MetresApart));
                simulation.PlayerLoaded(new PlayerLoad(load.Connection, load.Player, load.Session, LoadOutcome.Claimed, 1, RegionId.At(place), place, default));
                break;
            case LoadRegion load:
                simulation.RegionLoaded(new RegionLoad(load.Region, load.Epoch, SaveOutcome.Committed, IsNew: false, [], []));
                break;
            case SaveRegion save:
                sent.Rows += save.Chunks.Sum(chunk => 24L + (chunk.Delta?.Length ?? 0));
                simulation.RegionSaved(new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, []));
                break;
            case GenerateChunk { Blank: var chunk }:
                chunk.Generate(planet);
                simulation.ChunkGenerated(chunk);
                break;
        }
    }

    private sealed class Sent
    {
        public long Edits { get; set; }

        public long Log { get; set; }

        public long Ground { get; set; }

        public long Rows { get; set; }
    }
}
