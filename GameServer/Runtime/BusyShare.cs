using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>How much of a tick's period some work takes, averaged over about half a second. One thread adds, and any may read.</summary>
internal sealed class BusyShare
{
    /// <summary>One long stall, such as a garbage collection, is not load.</summary>
    private const double SampleMax = 1.5;

    private const double Weight = 2.0 / ProtocolLimits.TickRate;

    private double _value;

    public double Value => Volatile.Read(ref _value);

    public void Add(long microseconds) =>
        Volatile.Write(ref _value, _value + Weight * (Math.Clamp(microseconds * ProtocolLimits.TickRate / 1e6, 0, SampleMax) - _value));
}
