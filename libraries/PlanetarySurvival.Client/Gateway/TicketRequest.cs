namespace PlanetarySurvival.Client;

/// <summary>The parameters of a ticket request. Gateways ignore those that they do not know.</summary>
/// <param name="Relay">Whether to ask for the relay.</param>
/// <param name="Client">A random id, by which the gateway recognises a client that did not receive its last ticket.</param>
/// <param name="Resume">For a reconnect, the session of the last ticket received. Null for a deliberate login, which takes over from other devices.</param>
internal sealed record TicketRequest(bool Relay, Guid Client, ulong? Resume = null)
{
    /// <summary>The gateway's proof of how long the player has been in a login queue.</summary>
    public string? QueuePass { get; init; }

    public string Path => $"v1/tickets?client={Client}{(Relay ? "&relay=true" : "")}{(Resume is null ? "" : $"&resume={Resume}")}" +
        (QueuePass is null ? "" : $"&pass={Uri.EscapeDataString(QueuePass)}");
}
