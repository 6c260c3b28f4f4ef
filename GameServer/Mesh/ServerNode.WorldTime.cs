using PlanetarySurvival.Simulation.Core;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

// The world's time and the running time (rule F5): the leader's, counted on with the lease clock.
internal partial class ServerNode
{
    /// <summary>Within this, the machine's clock is the finer one: it agrees with other machines better than a round trip does.</summary>
    private static readonly TimeSpan MachineTolerance = TimeSpan.FromSeconds(1);

    private volatile KeptTime? _worldTime;

    /// <summary>The input of the tick that begins now. For the tick thread.</summary>
    public TickInput TickInput(long now)
    {
        var (date, downtime, lag) = WorldTime(now);
        return new TickInput(now, date) { Downtime = downtime, Lag = lag, Builds = Builds };
    }

    /// <summary>Thread-safe. Until a leader has told it, this server gets no lease.</summary>
    public (DateTimeOffset Now, TimeSpan Downtime, TimeSpan Lag) WorldTime(long now)
    {
        var own = clock.GetUtcNow();
        if (_worldTime is not { } kept)
            return (own, TimeSpan.Zero, TimeSpan.Zero);

        var (time, running) = kept.At(now);
        time = (own - time).Duration() <= MachineTolerance ? own : time;
        return (time, time - running, own - time);
    }

    // Without a leader too, so that only a real pause of this process is left out of the running time.
    private void CountWorldTime()
    {
        if (_worldTime is not { } kept || _now - kept.CountedAt < 1_000_000)
            return;

        var (time, running) = kept.At(_now);
        _worldTime = new KeptTime(time, running, _now);
    }

    private Wire.WorldTime? ReportedWorldTime() => _worldTime?.At(_now) is var (time, running)
        ? new() { Now = time.ToUnixTimeMilliseconds(), Running = running.ToUnixTimeMilliseconds() }
        : null;

    /// <summary>False if this server must wait for the time before it runs a region.</summary>
    protected virtual bool FollowWorldTime(Wire.HeartbeatReply reply, long sentAt)
    {
        if (reply.WorldTime is { } told)
        {
            var own = ReportedWorldTime() ?? told;
            _worldTime = new KeptTime(Within(own.Now, told.Now), Within(own.Running, told.Running), _now);
        }

        return _worldTime is not null;

        // The leader read its clock at some moment of the round trip.
        DateTimeOffset Within(long own, long leaders) =>
            DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(own, leaders, leaders + (_now - sentAt) / 1000 + 1));
    }

    private sealed record KeptTime(DateTimeOffset Now, DateTimeOffset Running, long CountedAt)
    {
        public (DateTimeOffset Now, DateTimeOffset Running) At(long now)
        {
            var step = TimeSpan.FromMicroseconds(now - CountedAt);
            return (Now + Wire.WorldTime.Followed(step), Running + Wire.WorldTime.Proven(step));
        }
    }
}
