using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

/// <summary>The table of teleport orders, and the check that each is finished and that a finished one stays in effect.</summary>
internal sealed class TeleportOrders(WholeMesh mesh)
{
    /// <summary>Players walk to and fro; any two destinations are much further apart.</summary>
    private const double StrayMetresMax = 1000;

    private readonly Dictionary<PlayerId, TeleportOrder> _open = [];
    private ulong _count;

    public IReadOnlyCollection<TeleportOrder> Open => _open.Values;

    /// <summary>
    /// A gatherer goes to the other pole, whose regions are inactive and whose servers may have no link. A digger goes to the other side of a border, so
    /// that its edits stay in the regions where they are counted.
    /// </summary>
    public void Order(SimulatedPlayer player)
    {
        if (player.Role is Role.Builder or Role.Bot || player.Last.Tick == 0 || _open.ContainsKey(player.Id))
            return;

        var place = player.Role == Role.Digger
            ? ThinWorld.Beside(player.Place.X > 0 ? -3 : 3, mesh.Time.Between(50.0, 70.0), mesh.Game?.Game)
            : player.Place.Y > 0 ? mesh.Planet.Surface(WorldPosition.FromMetres(mesh.Time.Between(-3.0, 3.0), -ThinWorld.RadiusMetres, 10))
            : default(WorldPosition?);
        Order(player, place);
    }

    public void Add(TeleportOrder order) => _open[order.Player] = order;

    /// <summary>To a place, or to the player's spawn point.</summary>
    public void Order(SimulatedPlayer player, WorldPosition? place)
    {
        mesh.Time.Tell($"{player.Name} is to be teleported to {place?.ToString() ?? "its spawn point"}");
        Add(new TeleportOrder(player.Id, ++_count, place));
        mesh.Observer.Destinations.Remove(player.Id);
    }

    public Directives Read(LoadDirectives load) => (mesh.Script?.Read(load) ?? ListsOfBots(load)) with
    {
        Teleports = [.. _open.Values.Where(order => load.Players.Contains(order.Player))],
        Mail = mesh.Mailbox.Read(load),
        Copies = mesh.Database.Read(load.Subscribed),
        DueCells = load.Deadlines is { } page ? mesh.Database.DueCells(page) : [],
    };

    private Directives ListsOfBots(LoadDirectives load) => (mesh.Conversations?.Filters ?? new()) with
    {
        Friends = (mesh.Game?.Friends ?? []).Where(pair => load.Owners.Contains(pair.Owner))
            .ToLookup(pair => pair.Owner, pair => pair.Friend),
    };

    public FinishTeleport Finish(FinishTeleport finish)
    {
        if (_open.TryGetValue(finish.Player, out var order) && order.Id == finish.Id && _open.Remove(order.Player))
        {
            mesh.Time.Tell($"the teleport of player {order.Player} is finished");
            mesh.Count("teleports");
            mesh.Observer.Destinations[order.Player] = order.Place ?? mesh.Planet.SpawnPlace(order.Player);
        }

        return finish;
    }

    /// <summary>A forfeit may take back a finished teleport, like any other write.</summary>
    public IEnumerable<string> Troubles() => _open.Keys.Select(player => $"player {player} is not teleported").Concat(
        from player in mesh.Players
        where !mesh.Observer.IsForfeited
        where mesh.Observer.Destinations.TryGetValue(player.Id, out var place) && place.DistanceMetres(player.Place) > StrayMetresMax
        select $"{player.Name} is not where it was teleported to");
}
