using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway;

/// <summary>How long the gateway waits for other services.</summary>
internal sealed class CallTimeouts
{
    /// <summary>Multiplies every time-out. Only tests change it.</summary>
    public int Factor { get; init; } = 1;

    public TimeSpan AlertManager => Seconds(2);

    public TimeSpan IdentityProvider => Seconds(5);

    /// <summary>A coordinator that takes longer counts as unreachable: the next leader is known by then.</summary>
    public GrowingDeadline ForCoordinator() => new(Seconds(0.4), Seconds(5));

    public GrowingDeadline ForGameServer() => new(Seconds(0.8), Seconds(3));

    private TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds * Factor);
}
