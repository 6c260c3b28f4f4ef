using Npgsql;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>
/// Finds the server that has a player or would admit it. The owner of the region in the player's row decides: it keeps a player that was transferred away
/// until the row names the target (rule T6), and it alone can admit a player that is offline (rule J1).
/// </summary>
internal sealed class Whereabouts(MeshBoard board, PlayerHints hints, GameServerCalls calls, NpgsqlDataSource database)
{
    private const int ReadersMax = 3;

    /// <summary>The server, or why there is none at the moment.</summary>
    /// <param name="player">Whom to find.</param>
    /// <param name="since">Since when it has wanted to log in, which orders the login queue; null if it needs no room.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<(MeshServer? Server, LoginDelay? Wait)> FindAsync(PlayerId player, DateTimeOffset? since, CancellationToken cancellation)
    {
        var mesh = board.Current;
        if (!mesh.ServersInService.Any())
            return (null, new("No game server is ready."));

        var hint = await hints.FindAsync(player);
        var asked = mesh.ServersInService.FirstOrDefault(server => server.Name == hint);
        var reply = asked is null ? null : await calls.LocateAsync(asked, player, readRecord: false, cancellation);
        if (reply is { Presence: Presence.Here })
            return (asked, null);

        var region = await ReadRegionAsync(player, cancellation);
        if (region.IsNone || mesh.Region(region) is null)
        {
            // Any game server knows a new player's spawn point, and has an inactive region activated.
            reply = await AskAnyAsync(mesh, player, cancellation);
            if (reply is null)
                return (null, new("The game servers are unreachable."));
            if (!RegionId.TryUnpack(reply.Region, out region))
                return (null, new("The player's last position cannot be read from the database."));
        }

        if (mesh.OwnerOf(region) is not { } owner)
            return (null, new("No game server is currently authoritative for the player's region."));

        return await calls.LocateAsync(owner, player, since, cancellation) switch
        {
            null => (null, new("A game server that may be hosting the player is unreachable.")),
            { Presence: Presence.Moving } => (null, new("The player is being transferred between servers.")),
            { QueuePosition: > 0 and var position, RoomSoon: var isShort } =>
                (null, new($"The player's server is full. The player is number {position} in the queue.", position, isShort)),
            _ => (owner, null),
        };
    }

    // Default if the player has never been saved.
    private async Task<RegionId> ReadRegionAsync(PlayerId player, CancellationToken cancellation) =>
        await database.ReadRowsAsync(PlayersSql.Region, [(long)player.Value], row => row.GetInt64(0), cancellation) is [var packed] &&
        RegionId.TryUnpack((ulong)packed, out var region) ? region : default;

    private async Task<LocateReply?> AskAnyAsync(MeshSnapshot mesh, PlayerId player, CancellationToken cancellation)
    {
        foreach (var server in mesh.ServersInService.Shuffle().Take(ReadersMax))
        {
            if (await calls.LocateAsync(server, player, readRecord: true, cancellation) is { } reply)
                return reply;
        }

        return null;
    }
}

/// <summary>Why a player gets no ticket now, and its position in the login queue; 0 if it does not wait for room.</summary>
internal sealed record LoginDelay(string Reason, uint QueuePosition = 0, bool HasRoomSoon = false);
