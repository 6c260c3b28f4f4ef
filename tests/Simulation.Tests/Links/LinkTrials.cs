using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>The experiments of the benchmark <c>links</c>. They run in simulated time, so tests can hold their figures too.</summary>
internal static class LinkTrials
{
    /// <summary>Within a region of the first server, on even ground.</summary>
    public const double X = 20, Z = 20;

    public static NetworkConditions RoundTrip(double milliseconds) => new() { Delay = TimeSpan.FromMilliseconds(milliseconds / 2) };

    /// <summary>The mean lag in seconds on a link without delay.</summary>
    public static double Loopback(int seed)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(0), seed);
        rig.Run(3);
        player.Lags.Clear();
        rig.Run(10);
        return player.Lags.Average();
    }

    /// <summary>The median lags in seconds before a stall of half a second, and 1 and 5 s after it, on a narrow uplink.</summary>
    public static (double Before, double After1, double After5) Stall(int seed, bool isReleased = false)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(70) with { Up = new Bottleneck(192, 32_000) }, seed, isReleased);
        rig.Run(5);
        var before = player.MedianLag(2);
        player.Up.Stall(rig.Now, TimeSpan.FromSeconds(0.5));
        rig.Run(0.5 + 1);
        var after1 = player.MedianLag(0.5);
        rig.Run(3.5);
        return (before, after1, player.MedianLag(0.5));
    }

    /// <summary>The lags in seconds among 14 waving players, behind a narrow downlink with a deep buffer, from the login on.</summary>
    public static (double Median, double Worst, double Kilobits) NarrowDownlink(int seed, double seconds, bool isReleased = false)
    {
        using var rig = new LinkRig();
        rig.AddCrowd(14, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(70) with { Down = new Bottleneck(160, 64_000) }, seed, isReleased);
        var before = player.Down.BytesSent;
        var median = player.MedianLag(seconds);
        return (median, player.Lags.Max(), (player.Down.BytesSent - before) * 8 / 1000.0 / seconds);
    }

    /// <summary>The download among 14 waving players in kbit/s, on a wide link with 3 % random loss.</summary>
    public static double Download(int seed, double roundTrip, double seconds)
    {
        using var rig = new LinkRig();
        rig.AddCrowd(14, X, Z);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(roundTrip) with { LossPercent = 3 }, seed);
        rig.Run(5);
        return player.KilobitsPerSecond(player.Down, seconds);
    }

    /// <summary>The upload in kbit/s.</summary>
    public static double Upload(int seed, double roundTrip, double seconds)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(roundTrip), seed);
        rig.Run(2);
        return player.KilobitsPerSecond(player.Up, seconds);
    }

    /// <summary>
    /// A player waves at up to 1.9 m/s. Returns the root mean square error in m/s of that hand's velocity, as a watcher on a perfect
    /// link sees it from frame to frame. Each second is compared with the true wave at the phase that fits best.
    /// </summary>
    public static double HandSpeedError(int seed, NetworkConditions link, int seconds, double framesPerSecond = 90, bool isReleased = false)
    {
        const double metres = 0.3, radiansPerSecond = Math.Tau;
        using var rig = new LinkRig();
        var waver = rig.Join(GameRig.Beside(X, Z), link, seed, isReleased);
        var watcher = rig.Join(GameRig.Beside(X + 2, Z), RoundTrip(0));
        var frame = 0;
        waver.FramesPerSecond = framesPerSecond;
        waver.Play = () =>
        {
            var pose = QuantisedPose.Standing.ToPose();
            var hand = new Vector3((float)(metres * Math.Sin(radiansPerSecond * frame++ / framesPerSecond)), 1.3f, 0.4f);
            waver.Client.Pose = QuantisedPose.Of(pose with { Right = pose.Right with { Position = hand } }, 0);
            if (framesPerSecond == ProtocolLimits.TickRate)
                waver.Client.Step(default);
            else
                waver.Client.Update(default);
        };
        rig.Run(5);

        var places = new List<double>();
        watcher.Play = () =>
        {
            watcher.LookAround();
            places.Add(watcher.Client.Others[0].Body.To(watcher.Client.Others[0].Right).Position.X);
        };
        rig.RunUntil(() => places.Count > seconds * ProtocolLimits.TickRate, seconds + 1);
        var speeds = places.Zip(places.Skip(1), (before, after) => (after - before) * ProtocolLimits.TickRate);
        return Math.Sqrt(speeds.Chunk(ProtocolLimits.TickRate).Average(second => Enumerable.Range(0, 720).Min(phase => second
            .Select((speed, i) => speed - metres * radiansPerSecond * Math.Cos(Math.Tau * (phase / 720.0 + i / 90.0)))
            .Average(error => error * error))));
    }

    /// <summary>A player holds a hand still and looks around. Returns how far a watcher sees that hand from its middle place, in metres.</summary>
    public static double HandSwing(int seed, NetworkConditions link, int seconds)
    {
        using var rig = new LinkRig();
        var looker = rig.Join(GameRig.Beside(X, Z), link, seed);
        var watcher = rig.Join(GameRig.Beside(X + 2, Z), RoundTrip(0));
        rig.Run(1);
        looker.Play = () =>
        {
            var (client, angle) = (looker.Client, (float)Math.Sin(Math.PI * rig.Now.TotalSeconds));
            var head = new Placement(client.Feet + new Vector3(0, 1.6f, 0), Quaternion.CreateFromYawPitchRoll(angle, 0, 0));
            var hand = new Placement(client.Feet + new Vector3(0.2f, 1.3f, 0.5f), Quaternion.Identity);
            var (yaw, pitch) = client.Heading(Vector3.Transform(Vector3.UnitZ, head.Rotation));
            client.Track(head, hand, hand);
            client.Step(new PlayerInput(0, 0, yaw, pitch, PlayerButtons.None));
            client.Frame();
        };
        rig.Run(3);

        var places = new List<Vector3>();
        watcher.Play = () =>
        {
            watcher.LookAround();
            places.Add(watcher.Client.Others[0].Right.Position);
        };
        rig.Run(seconds);
        var middle = places.Aggregate(Vector3.Add) / places.Count;
        return places.Max(place => Vector3.Distance(place, middle));
    }
}
