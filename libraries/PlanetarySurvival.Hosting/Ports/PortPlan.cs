namespace PlanetarySurvival.Hosting.Ports;

/// <summary>Who listens where: on the ports that the README names, or on free ones.</summary>
internal sealed class PortPlan(bool chooseFree)
{
    // Held until the process ends: a program that is started again opens its ports again.
    private static readonly PortClaims Claims = new();

    private readonly List<PlannedPort> _planned = [];

    /// <summary>All ports that were asked for.</summary>
    public IReadOnlyList<PlannedPort> Planned => _planned;

    /// <summary>The port of an endpoint.</summary>
    public int Take(string resource, string endpoint, int standard)
    {
        var port = chooseFree ? FindFree() : standard;
        _planned.Add(new PlannedPort(resource, endpoint, port));
        return port;
    }

    /// <summary>The port of an endpoint that has a second one at a fixed offset above it.</summary>
    public int TakePair(string resource, string endpoint, string second, int standard, int offset)
    {
        var port = chooseFree ? FindFree(offset) : standard;
        _planned.AddRange([new PlannedPort(resource, endpoint, port), new PlannedPort(resource, second, port + offset)]);
        return port;
    }

    /// <summary>The port of an endpoint; another one if it is taken, since nobody outside needs to know it.</summary>
    public int TakeOrMove(string resource, string endpoint, int standard) =>
        Take(resource, endpoint, !chooseFree && !PortClaims.IsFree(standard) ? FindFree() : standard);

    /// <summary>Whether a port is not the usual one although nobody asked for free ones.</summary>
    public bool HasMoved(int port, int standard) => !chooseFree && port != standard;

    private static int FindFree(int offset = 0) =>
        Claims.Next(offset) ?? throw new DistributedApplicationException($"There is no free port from {PortClaims.First} to {PortClaims.End}.");
}

/// <summary>A port and what it is for.</summary>
internal sealed record PlannedPort(string Resource, string Endpoint, int Port);
