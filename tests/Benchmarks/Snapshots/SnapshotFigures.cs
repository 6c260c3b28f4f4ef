using System.Numerics;
using PlanetarySurvival.Bots.Network;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Benchmarks.Snapshots;

/// <summary>How large snapshots are, how long they take to write, and how right the picture is that they give over a bad link.</summary>
internal static class SnapshotFigures
{
    private const int Players = 51;
    private const int Bodies = 100;
    private const int Ticks = 1350;
    private const int WarmTicks = 180;
    private const float RadiusMetres = 12;
    private const int AllBytesPerSecond = 125_000;

    private static readonly int TiersBytesPerSecond = new SimulationOptions().SnapshotBytesPerSecondMax;

    public static int Run()
    {
        var crowd = new RecordedCrowd(Players, Bodies, Ticks, RadiusMetres);
        Console.WriteLine("50 avatars in view; payload before encryption");
        Console.WriteLine("budget kbit/s  round trip ms  bodies   kbit/s  largest    avatars/tick    bodies/tick  bits per avatar update, with all overhead");
        foreach (var (budget, bodies) in new[] { (TiersBytesPerSecond, 0), (AllBytesPerSecond, 0), (TiersBytesPerSecond, Bodies) })
        {
            foreach (var roundTrip in new[] { 4, 6, 9 })
                MeasureSize(crowd, budget, roundTrip, bodies);
        }

        MeasureBodies(crowd);
        MeasureTime(crowd, TiersBytesPerSecond);
        MeasureTime(crowd, AllBytesPerSecond);
        MeasurePicture(crowd, "good");
        MeasurePicture(crowd, "awful");
        return 0;
    }

    private static void MeasureSize(RecordedCrowd crowd, int budget, int roundTrip, int bodies)
    {
        var (server, client) = (new WatchedServer(crowd, bodies, budget), new SeenWorld());
        var (seen, told) = (default(SnapshotsSeen), new Queue<SnapshotsSeen>());
        var (bytes, largest, avatars, moved) = (0L, 0, 0L, 0L);
        for (var tick = 0; tick < Ticks; tick++)
        {
            var message = server.Step(tick, told.Count >= roundTrip ? told.Dequeue() : default);
            if (!client.TryRead(message, out var own))
                throw new InvalidOperationException($"Snapshot {tick} was not read.");

            seen = seen.With(own.Tick);
            told.Enqueue(seen);
            if (tick < WarmTicks)
                continue;

            bytes += message.Length;
            largest = Math.Max(largest, message.Length);
            avatars += client.AvatarsMoved.Length;
            moved += client.BodiesMoved.Length;
        }

        const double Measured = Ticks - WarmTicks;
        var updateBits = bodies == 0 ? FormattableString.Invariant($"{bytes * 8.0 / avatars,6:0}") : "";
        Console.WriteLine(FormattableString.Invariant(
            $"{budget * 8 / 1000,13}  {roundTrip * 1000 / 90,13}  {bodies,6}  {bytes * 8 * 90 / Measured / 1000,7:0}  {largest,7}") +
            FormattableString.Invariant($"  {avatars / Measured,14:0.0}  {moved / Measured,13:0.0}  {updateBits}"));
    }

    private static void MeasureBodies(RecordedCrowd crowd)
    {
        Console.WriteLine();
        Span<byte> buffer = stackalloc byte[EntityCode.BytesMax];
        foreach (var age in new[] { 2, 4, 6 })
        {
            var (bits, count) = (0L, 0);
            foreach (var frames in crowd.Bodies)
            {
                for (var tick = 2 * age; tick < Ticks; tick++)
                {
                    // What has lain still since the states that the client has is told of seldom.
                    if (frames[tick] == frames[tick - age] && frames[tick] == frames[tick - 2 * age])
                        continue;

                    var writer = new BitWriter(buffer);
                    EntityCode.WriteChange(ref writer, EntityKind.Box, frames[tick - age], frames[tick - 2 * age], frames[tick]);
                    bits += writer.Bits;
                    count++;
                }
            }

            Console.WriteLine(FormattableString.Invariant($"a moving body, {age} ticks after the client's baseline: {bits / (double)count:0.0} bits"));
        }
    }

    private static void MeasureTime(RecordedCrowd crowd, int budget)
    {
        // Ten crowds, far from each other; their clients hear of each other after 2 to 12 ticks, and lose 3 of 100.
        const int Crowds = 10;
        const int Clients = Crowds * (Players - 1);
        var (scene, random, path) = (new Scene(), new Random(1), ClientPath.Unknown with { BytesPerSecondMax = 2 * AllBytesPerSecond });
        var views = Enumerable.Range(0, Clients).Select(_ => new ClientView(budget)).ToArray();
        var roundTrips = views.Select(_ => random.Next(2, 12)).ToArray();
        var (buffer, millis, collect, allocated) = (new byte[ProtocolLimits.DatagramBytesMax], new List<double>(900), 0L, 0L);
        for (var tick = 0; tick < 900; tick++)
        {
            var (before, start) = (GC.GetAllocatedBytesForCurrentThread(), ThreadClock.Nanos);
            scene.Begin((uint)tick + 1);
            for (var i = 0; i < Crowds * Players; i++)
                scene.Show(EntityTraits.Avatar(new PlayerId((ulong)i + 1)), FrameOf(i, tick));
            scene.End();

            var collected = ThreadClock.Nanos;
            for (var i = 0; i < Clients; i++)
            {
                var player = i / (Players - 1) * Players + i % (Players - 1);
                LookIfDue(views[i], scene, new PlayerId((ulong)player + 1), FrameOf(player, tick));
                var seen = tick > 12 ? new SnapshotsSeen((uint)(tick - roundTrips[i] - random.Next(2)), 0xfffffeff) : default;
                views[i].Write(buffer, scene, Own(crowd, player % Players, tick), seen, path);
            }

            if (tick < 300)
                continue;

            millis.Add((ThreadClock.Nanos - collected) / 1e6);
            collect += collected - start;
            allocated += GC.GetAllocatedBytesForCurrentThread() - before;
        }

        millis.Sort();
        Console.WriteLine(FormattableString.Invariant(
            $"{Clients} clients x {Players - 1} in view at {budget * 8 / 1000} kbit/s: thread time of a tick {millis[millis.Count / 2]:0.00} ms p50, ") +
            FormattableString.Invariant($"{millis[millis.Count * 99 / 100]:0.00} ms p99, and {collect / millis.Count / 1e6:0.00} ms to collect; ") +
            FormattableString.Invariant($"{allocated} bytes allocated in {millis.Count} ticks"));

        EntityFrame FrameOf(int player, int tick)
        {
            var frame = crowd.Avatars[player % Players][tick + player / Players * 30];
            return frame with { Place = frame.Place with { X = frame.Place.X + player / Players * 200_000 } };
        }
    }

    private static void MeasurePicture(RecordedCrowd crowd, string network)
    {
        var conditions = NetworkConditions.Named(network);
        var (down, up) = (new DelayLine(conditions, 1), new DelayLine(conditions, 2));
        var (server, client, clock) = (new WatchedServer(crowd, 0, TiersBytesPerSecond), new SeenWorld(), new PlaybackClock());
        var trails = new Dictionary<PlayerId, Trail>();
        var (seen, told, unread) = (default(SnapshotsSeen), default(SnapshotsSeen), 0);
        var (heads, hands, late) = (new List<float>(), new List<float>(), new List<double>());
        Span<byte> buffer = stackalloc byte[ProtocolLimits.DatagramBytesMax];
        Span<Placement> parts = stackalloc Placement[4];
        for (var tick = 0; tick < Ticks; tick++)
        {
            var now = TimeSpan.FromSeconds(tick / 90.0);
            while (up.Take(buffer, now, out _) > 0)
            {
                var arrived = new SnapshotsSeen(BitConverter.ToUInt32(buffer), BitConverter.ToUInt32(buffer[4..]));
                told = arrived.Tick > told.Tick ? arrived : told;
            }

            down.TryAdd(server.Step(tick, told), null, now);
            while (down.Take(buffer, now, out _) is > 0 and var length)
            {
                if (!client.TryRead(buffer[..length], out var own))
                {
                    unread++;
                    continue;
                }

                seen = seen.With(own.Tick);
                var time = clock.Arrived(own.Tick, tick + 1);
                foreach (ref readonly var avatar in client.AvatarsMoved)
                {
                    if (!trails.TryGetValue(avatar.Id, out var trail))
                        trails.Add(avatar.Id, trail = new Trail(parts.Length));
                    trail.Add(time, avatar.Place, PartsOf(avatar), avatar.Pose.Fingers);
                }
            }

            BitConverter.TryWriteBytes(buffer, seen.Tick);
            BitConverter.TryWriteBytes(buffer[4..], seen.Mask);
            up.TryAdd(buffer[..8], null, now);

            clock.Advance(tick + 1);
            foreach (var (player, trail) in trails)
            {
                trail.Show(clock.Shown, 1, RecordedCrowd.Region.Origin, parts, out _);
                var moment = clock.TickOf(clock.Shown - trail.Behind) - 1;
                if (tick < 2 * WarmTicks || moment < 1)
                    continue;

                late.Add((tick - moment) * 1000 / 90);
                var truth = Truth(crowd, (int)player.Value - 1, moment);
                heads.Add((parts[0].Of(parts[1]).Position - truth.Head).Length());
                hands.Add((parts[0].Of(parts[2]).Position - truth.Left).Length());
                hands.Add((parts[0].Of(parts[3]).Position - truth.Right).Length());
            }
        }

        Console.WriteLine(FormattableString.Invariant(
            $"{network} ({conditions}), default budget: remote head error {Millimetres(heads, 0.5)} mm p50, {Millimetres(heads, 0.99)} mm p99; ") +
            FormattableString.Invariant($"hands {Millimetres(hands, 0.5)} and {Millimetres(hands, 0.99)} mm; shown {late.Average():0} ms late; ") +
            FormattableString.Invariant($"{unread} snapshots not decoded"));
    }

    private static (Vector3 Head, Vector3 Left, Vector3 Right) Truth(RecordedCrowd crowd, int player, double moment)
    {
        var (tick, part) = ((int)moment, (float)(moment - (int)moment));
        var (a, b) = (At(tick), At(tick + 1));
        return (Vector3.Lerp(a.Head, b.Head, part), Vector3.Lerp(a.Left, b.Left, part), Vector3.Lerp(a.Right, b.Right, part));

        (Vector3 Head, Vector3 Left, Vector3 Right) At(int index)
        {
            var avatar = AvatarState.Of(EntityTraits.Avatar(new PlayerId(1)), 1, crowd.Avatars[player][index]);
            var parts = PartsOf(avatar);
            var body = parts[0] with { Position = avatar.Place.RelativeTo(RecordedCrowd.Region.Origin) };
            return (body.Of(parts[1]).Position, body.Of(parts[2]).Position, body.Of(parts[3]).Position);
        }
    }

    private static Placement[] PartsOf(in AvatarState avatar) =>
    [
        new Placement(Vector3.Zero, Upright.Facing(avatar.Place, avatar.Yaw)), Placement.From(avatar.Pose.Head), Placement.From(avatar.Pose.Left),
        Placement.From(avatar.Pose.Right),
    ];

    private static int Millimetres(List<float> metres, double share) =>
        (int)MathF.Round(1000 * metres.Order().ElementAt((int)(metres.Count * share)));

    private static void LookIfDue(ClientView view, Scene scene, PlayerId player, in EntityFrame frame)
    {
        if (view.IsLookDue(scene.Tick, player))
            view.Look(scene, Viewer.Of(player, frame.Place.ToWorld(), (ushort)(frame.Turn * 16), frame.Pose));
    }

    private static Snapshot Own(RecordedCrowd crowd, int player, int tick) =>
        new((uint)tick + 1, RecordedCrowd.Region, 1, 1, (uint)tick, (uint)Math.Max(0, tick - 5), crowd.Players[player][tick], default);

    /// <summary>The server's side of one client: the first player of the crowd.</summary>
    private sealed class WatchedServer(RecordedCrowd crowd, int bodies, int bytesPerSecond)
    {
        private readonly Scene _scene = new();
        private readonly ClientView _view = new(bytesPerSecond);
        private readonly byte[] _buffer = new byte[ProtocolLimits.DatagramBytesMax];

        public ReadOnlySpan<byte> Step(int tick, SnapshotsSeen seen)
        {
            _scene.Begin((uint)tick + 1);
            for (var player = 0; player < Players; player++)
                _scene.Show(EntityTraits.Avatar(new PlayerId((ulong)player + 1)), crowd.Avatars[player][tick]);
            for (var body = 0; body < bodies; body++)
                _scene.Show(new EntityTraits(EntityKind.Box, (ulong)body + 1), crowd.Bodies[body][tick]);
            _scene.End();

            LookIfDue(_view, _scene, new PlayerId(1), crowd.Avatars[0][tick]);
            var path = ClientPath.Unknown with { BytesPerSecondMax = 2 * AllBytesPerSecond };
            return _buffer.AsSpan(0, _view.Write(_buffer, _scene, Own(crowd, 0, tick), seen, path));
        }
    }
}
