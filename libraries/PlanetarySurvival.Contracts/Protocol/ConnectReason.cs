namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>Why a client connects.</summary>
public enum ConnectReason : byte
{
    /// <summary>To join, with a ticket from the gateway.</summary>
    Join = 0,

    /// <summary>To open a standby connection to a server that may take the player over.</summary>
    Standby = 1,

    /// <summary>To reconnect after a lost connection, with a ticket from the gateway.</summary>
    Resume = 2,
}
