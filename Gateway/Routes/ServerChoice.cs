using Microsoft.AspNetCore.Authorization;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Tickets;

namespace PlanetarySurvival.Gateway.Routes;

/// <summary>Which game server a request is for: the one that it names, or the owner of the region or the player that it names.</summary>
internal sealed class ServerChoice(MeshBoard board, AccountStore accounts, Whereabouts whereabouts)
{
    /// <summary>The name of the server, null if any will do; or why there is none.</summary>
    public async Task<(string? Server, IResult? Problem)> FindAsync(HttpContext context)
    {
        // A description is the same everywhere, and strangers who read it have no business with players.
        if (context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is not null)
            return (null, null);
        if (Named(context, "server", "X-Game-Server") is { } server)
            return (server, null);
        if (Named(context, "region", "X-Region") is { } region)
            return OwnerOf(context, region);
        if (Named(context, "player", "X-Player") is not { } name)
            return (null, null);

        if (await accounts.FindPlayerAsync(name, context.RequestAborted) is not { } player)
            return (null, Problems.Of(StatusCodes.Status404NotFound, $"Player {name} does not exist."));

        var (found, wait) = await whereabouts.FindAsync(player, since: null, context.RequestAborted);
        return (found?.Name, found is null ? Problems.ComeBack(context, wait!.Reason, seconds: 1) : null);
    }

    private (string? Server, IResult? Problem) OwnerOf(HttpContext context, string text)
    {
        if (!RegionId.TryParse(text, out var region) || board.Current.Region(region) is null)
            return (null, Problems.Of(StatusCodes.Status404NotFound, $"Region {text} does not exist or is not active."));

        return board.Current.OwnerOf(region) is { } owner
            ? (owner.Name, null)
            : (null, Problems.ComeBack(context, $"No game server is currently authoritative for region {text}.", seconds: 1));
    }

    private static string? Named(HttpContext context, string part, string header) =>
        context.Request.RouteValues[part] as string ?? (context.Request.Headers[header] is [{ Length: > 0 } value] ? value : null);
}
