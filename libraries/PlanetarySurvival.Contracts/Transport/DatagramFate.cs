namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The outcome of receiving a datagram on a connection.</summary>
public enum DatagramFate
{
    /// <summary>The datagram was accepted.</summary>
    Taken,

    /// <summary>Its length or content is invalid.</summary>
    Malformed,

    /// <summary>It is a duplicate, or older than the replay window.</summary>
    Repeated,

    /// <summary>Authentication failed: the peer did not send it, or it was modified in transit.</summary>
    Forged,

    /// <summary>It has a fragment beyond the stream's receive window, and counts as lost.</summary>
    BeyondWindow,
}
