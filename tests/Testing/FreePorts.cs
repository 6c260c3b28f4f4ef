using PlanetarySurvival.Hosting.Ports;

namespace PlanetarySurvival.Testing;

/// <summary>Ports of this machine that nobody uses.</summary>
public static class FreePorts
{
    private static readonly PortClaims Claims = new();

    /// <summary>A port that is free on 127.0.0.1 for TCP and UDP, and is given to no other test and no AppHost.</summary>
    /// <param name="offset">If not 0, the same holds for the port that lies so far above it.</param>
    public static int Next(int offset = 0) => Claims.Next(offset) ?? throw new InvalidOperationException("There is no free port.");
}
