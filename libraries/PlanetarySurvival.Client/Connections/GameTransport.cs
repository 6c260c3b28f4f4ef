namespace PlanetarySurvival.Client;

/// <summary>The UDP transport between a client and the game servers. Both carry the same messages.</summary>
public enum GameTransport
{
    /// <summary>The project's own transport, with one socket for all servers.</summary>
    Native,

    /// <summary>
    /// LiteNetLib, which the operator must have enabled. It opens a socket for each server and ignores
    /// <see cref="GameClientOptions.OpenSocket"/>.
    /// </summary>
    LiteNetLib,
}
