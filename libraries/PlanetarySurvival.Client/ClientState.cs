namespace PlanetarySurvival.Client;

/// <summary>The connection state of a <see cref="GameClient"/>.</summary>
public enum ClientState
{
    /// <summary><see cref="GameClient.Connect"/> has not been called yet.</summary>
    Idle,

    /// <summary>The client is requesting a ticket, connecting, or waiting for the first snapshot.</summary>
    Connecting,

    /// <summary>A server is authoritative for the player.</summary>
    Playing,

    /// <summary>
    /// The player stands still, because the server is waiting for its lease to be renewed or the client's buffer of non-durable inputs is full.
    /// </summary>
    Waiting,

    /// <summary>
    /// The primary server is silent or gone. The client waits for a standby server to take over, then requests a new ticket from the gateway.
    /// </summary>
    Reconnecting,

    /// <summary>The client has asked to leave and is waiting for the server to confirm.</summary>
    Leaving,

    /// <summary>The player has left the game.</summary>
    Left,

    /// <summary>The client has given up; <see cref="GameClient.Problem"/> gives the reason.</summary>
    Failed,
}
