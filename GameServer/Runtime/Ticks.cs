using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>The simulation counts ticks; people read times.</summary>
internal static class Ticks
{
    public static TimeSpan Time(uint ticks) => TimeSpan.FromSeconds((double)ticks / ProtocolLimits.TickRate);
}
