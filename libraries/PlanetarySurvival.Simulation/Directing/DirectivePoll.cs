using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Directing;

/// <summary>Polls the database for <see cref="Directives"/>, and hands each kind to the stage that acts on it.</summary>
internal sealed class DirectivePoll(
    TickContext context, OwnedRegions regions, PlayerRoster players, ClientSessions sessions, Access access, ChatFilters filters,
    Teleports teleports, MachineNetworks networks, StructureContents structures, GameStage game, Messages messages, DeadlineWatch deadlines,
    Subscriptions subscriptions)
{
    private const uint TicksPerPoll = ProtocolLimits.TickRate / 2;

    /// <summary>Bodies that one poll removes, so that no tick gets long. The next poll has the others again.</summary>
    private const int RemovalsMax = 256;

    private readonly HashSet<PlayerId> _players = [];
    private readonly HashSet<RegionId> _regions = [];
    private readonly HashSet<(RegionId Cell, ulong Id)> _rows = [];
    private LoadDirectives _request = new([], [], []);
    private bool _isInFlight;
    private uint _askedTick;
    private long _askedAt;

    public void Step()
    {
        if (_isInFlight || (context.Tick - _askedTick < TicksPerPoll && !access.HasNewOwner))
            return;

        _askedTick = context.Tick;
        _askedAt = context.Now;
        access.HasNewOwner = false;
        UpdateRequest();
        var page = deadlines.NextPage();
        _isInFlight = page is not null || _request is not { Players: [], Owners: [], Regions: [] };
        if (_isInFlight)
            context.Output.Requests.Add(page is null ? _request : _request with { Deadlines = page });
    }

    public void Loaded(DirectivesLoad load)
    {
        _isInFlight = false;
        teleports.Follow(load.Directives?.Teleports);
        if (load.Directives is not { } directives)
            return;

        filters.Follow(load.Request.Players, directives.Muted, directives.Blocked);
        access.Loaded(load.Request.Owners, directives.Friends, _askedAt);
        MailDelivery.Deliver(players, directives.Mail);
        subscriptions.Loaded(load.Request.Subscribed, directives.Copies, _askedAt);
        if (load.Request.Deadlines is not null)
            deadlines.Loaded(directives.DueCells);
        if (directives.Removals.Count == 0)
            return;

        Remove(directives.Removals);
        messages.Cancel(directives.Removals);
    }

    // The last request is sent again as long as it is right, which allocates nothing.
    private void UpdateRequest()
    {
        _players.Clear();
        foreach (var player in players.Ids)
            _players.Add(player);
        foreach (var player in sessions.Connected())
            _players.Add(player);
        foreach (var (player, _) in teleports.Finished)
            _players.Add(player);
        var polled = Shared(_players, _request.Players);

        _players.Clear();
        foreach (var owner in access.Owners)
            _players.Add(owner);
        var owners = Shared(_players, _request.Owners);

        _regions.Clear();
        foreach (var region in regions)
        {
            if (region.Entities.Count > 0)
                _regions.Add(region.Id);
        }

        var filled = Shared(_regions, _request.Regions);

        _rows.Clear();
        subscriptions.AddWanted(_rows);
        var rows = Shared(_rows, _request.Subscribed);
        if (polled != _request.Players || owners != _request.Owners || filled != _request.Regions || rows != _request.Subscribed)
            _request = new LoadDirectives(polled, owners, filled) { Subscribed = rows };
    }

    private static IReadOnlyList<T> Shared<T>(HashSet<T> now, IReadOnlyList<T> last)
    {
        var isSame = now.Count == last.Count;
        for (var i = 0; isSame && i < last.Count; i++)
            isSame = now.Contains(last[i]);
        return isSame ? last : [.. now];
    }

    // A body that is on its way to another region is removed where it ends up.
    private void Remove(IReadOnlyList<ulong> ids)
    {
        var removed = (
            from region in regions
            where region.IsAuthoritative
            from id in ids.Distinct().Select(id => new BodyId(id))
            let part = networks.Of(region, id)
            where part is not null || (region.Entities.TryGet(id, out var entity) && entity.HasBody && !region.Entities.IsFrozen(id))
            select (region, id, part)).Take(RemovalsMax).ToArray();
        foreach (var (region, id, part) in removed)
        {
            if (!game.TryRunOnRemoved(region, id, new EntityRemoval(RemovalCause.Operator, default)))
                continue;

            if (part is not null && region.Entities.TryGet(id, out var structure))
                structures.Remove(part, structure.Body);
            else
                region.Entities.Remove(id);
        }

        game.Flush();
    }
}
