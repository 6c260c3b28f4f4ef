using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>Tells players the way through the relays.</summary>
internal sealed class RelayDoor(IOptions<EdgeOptions> options, IOptions<EndpointOptions> endpoints, IOptions<TicketOptions> tickets, TimeProvider time)
{
    private readonly RelaySeal _seal = new(tickets.Value.Secret);

    /// <summary>The way for a player, or null if it goes directly.</summary>
    /// <param name="player">Who.</param>
    /// <param name="askedHost">Where the player found this gateway.</param>
    /// <param name="isAsked">Whether the player wants it.</param>
    public RelayReply? Open(PlayerId player, string askedHost, bool isAsked)
    {
        if (endpoints.Value.Edge is not { } port || !(isAsked || options.Value.Always))
            return null;

        var pass = new byte[RelayPass.Size];
        _seal.Issue(player, time.GetUtcNow()).Write(pass);
        return new RelayReply(options.Value.Host is { Length: > 0 } host ? host : askedHost, port, Convert.ToBase64String(pass));
    }
}

/// <summary>The address of the UDP relay, and the Base64 relay token (<c>pass</c>) that each datagram must carry.</summary>
internal sealed record RelayReply(string Host, int Port, string Pass);
