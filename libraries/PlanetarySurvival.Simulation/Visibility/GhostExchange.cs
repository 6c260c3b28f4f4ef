using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// Read-only copies of what stands near a border: sent to the owners on the other side 30 times a second, and kept here from them until
/// they are repeated or grow old.
/// </summary>
internal sealed class GhostExchange(TickContext context, OwnedRegions regions, PlayerRoster players) : IFrameReceiver
{
    private const uint TicksPerBatch = Scene.TicksPerGhostSample;
    private const uint TicksPerComponents = 3 * TicksPerBatch;

    /// <summary>Ghosts kept; further ones are not taken in until some grow old.</summary>
    private const int GhostsMax = 4096;

    /// <summary>A ghost that is not repeated goes after a third of a second.</summary>
    private const uint GhostTicks = 30;

    private readonly Dictionary<PlayerId, Ghost> _ghosts = [];
    private readonly Dictionary<(string Peer, RegionId Region), GhostList> _told = [];
    private readonly Dictionary<RegionId, GhostList> _heard = [];
    private readonly List<(PlayerId Id, EntityFrame Frame)> _near = [];
    private readonly List<Player> _nearPlayers = [];
    private byte[] _list = [];

    /// <summary>What stands on the other side of our borders.</summary>
    public Dictionary<PlayerId, Ghost>.ValueCollection Ghosts => _ghosts.Values;

    public GhostComponents Components { get; } = new(context);

    public void Register(FrameRouter frames)
    {
        frames.On<GhostStates>(OnGhostStates);
        frames.On<GhostComponentList>((_, in frame, entries) => Components.Take(frame, entries, _ghosts));
    }

    /// <summary>A player on the other side of a border; false if there is none.</summary>
    public bool TryGet(PlayerId player, out Ghost ghost) => _ghosts.TryGetValue(player, out ghost);

    /// <summary>Shows a player who has left this server at its last place, until its new server sends ghosts.</summary>
    public void Keep(Player player)
    {
        var ghost = new Ghost(player.Id, player.Region.Id, player.Place, player.Frame(isGhost: true), context.Tick);
        if (_ghosts.Count < GhostsMax && _ghosts.TryAdd(player.Id, ghost))
            Components.Keep(player);
    }

    public void FollowMap()
    {
        // Regions have other owners now: everybody begins with everything.
        _told.Clear();
        foreach (var region in _heard.Keys.Where(region => context.Map.Region(region) is null).ToArray())
            _heard.Remove(region);
    }

    /// <summary>A link begins: what was said on the last one may not have come.</summary>
    public void PeerUp() => _told.Clear();

    public void Step()
    {
        if (context.Tick % TicksPerBatch != 0)
            return;

        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative || region.Players.Count == 0)
                continue;

            foreach (var border in region.Borders)
            {
                if (context.Peers.ContainsKey(border.Peer))
                    Send(region, border);
            }
        }

        RemoveOld();
    }

    private void OnGhostStates(string from, in GhostStates frame, ReadOnlySpan<byte> list)
    {
        var region = frame.Region;
        if (!context.IsCurrent(region, frame.Epoch))
            return;

        var heard = _heard.GetOrAdd(region);
        if (!heard.TryRead(list))
            return;

        for (var i = 0; i < heard.Count; i++)
        {
            var (id, ghost) = heard[i];
            if (_ghosts.Count < GhostsMax || _ghosts.ContainsKey(id))
                _ghosts[id] = new Ghost(id, region, ghost.Place.ToWorld(), ghost, context.Tick);
        }
    }

    private void Send(OwnedRegion region, Border border)
    {
        _near.Clear();
        _nearPlayers.Clear();
        foreach (var player in region.Players)
        {
            if (player.IsVisible && !player.IsFrozen && border.IsWithin(RegionId.BorderZoneMetres, player.Place) && _near.Count < GhostList.CountMax)
            {
                _near.Add((player.Id, player.Frame(isGhost: true)));
                _nearPlayers.Add(player);
            }
        }

        if (_near.Count == 0)
            return;

        var told = _told.GetOrAdd((border.Peer, region.Id));
        if (_list.Length < GhostList.SizeOf(_near.Count))
            _list = new byte[GhostList.SizeOf(2 * _near.Count)];
        var list = _list.AsSpan(0, told.Write(_list, _near));
        context.Output.Send(border.Peer, new GhostStates(region.Id, region.Epoch), region.Lease.Deadline, list);
        if (context.Game is { } game && context.Tick % TicksPerComponents == 0)
            Components.Send(game, region, border.Peer, _nearPlayers);
    }

    private void RemoveOld()
    {
        foreach (var ghost in _ghosts.Values)
        {
            if ((context.Tick - ghost.Tick > GhostTicks || players.Shows(ghost.Id)) && _ghosts.Remove(ghost.Id))
                Components.Forget(ghost.Id);
        }
    }
}

/// <summary>A read-only copy of a neighbour's player.</summary>
internal readonly record struct Ghost(PlayerId Id, RegionId Region, WorldPosition Place, EntityFrame Frame, uint Tick);
