using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>
/// The share of a tick's period that some work takes, as a running median: collections, compilation and other processes hold up some ticks, and are not
/// load. One thread adds, and any may read.
/// </summary>
internal sealed class BusyShare
{
    /// <summary>The median follows by up to half a period in a second.</summary>
    private const double StepMax = 0.5 / ProtocolLimits.TickRate;

    private const double ValueMax = 1.5;

    private double _value;

    public double Value => Volatile.Read(ref _value);

    public void Add(long microseconds) =>
        Volatile.Write(ref _value, _value + Math.Clamp(Math.Min(microseconds * ProtocolLimits.TickRate / 1e6, ValueMax) - _value, -StepMax, StepMax));
}
