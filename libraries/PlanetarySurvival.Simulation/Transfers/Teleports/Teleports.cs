using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// Carries out <see cref="TeleportOrder"/>s and the teleports of the game. A teleport to another region is an ordinary transfer whose commit has another
/// position. Before it, the destination is activated and linked to, and the client is offered a standby connection there. The order stays in the database until
/// the arrival is durable.
/// </summary>
internal sealed class Teleports(TickContext context, PlayerRoster players, OpenGround ground, ITeleportRules rules) : IFrameReceiver
{
    /// <summary>Time for the client to open its standby connection.</summary>
    private const uint OfferTicks = ProtocolLimits.TickRate / 2;

    /// <summary>After a refusal, as by a full server. Each attempt freezes the player for a moment.</summary>
    private const uint RetryTicks = 3 * ProtocolLimits.TickRate;

    /// <summary>A finished order is remembered until the database has answered this many polls in a row without it.</summary>
    private const int ForgetAfterPolls = 120;

    /// <summary>Enough to activate a region, or for a failover there.</summary>
    private const uint DeadlineTicks = 10 * ProtocolLimits.TickRate;

    private readonly Dictionary<(PlayerId Player, ulong Id), int> _finished = [];
    private readonly List<(Player Player, ulong Id, ulong Number)> _landed = [];

    /// <summary>The same body, at rest at another place.</summary>
    public static PlayerBody At(in PlayerBody body, WorldPosition place, WorldPosition origin) =>
        body with { Position = place.RelativeTo(origin), Velocity = default };

    /// <summary>The orders that are known to be finished. The poll asks about their players wherever they are.</summary>
    public Dictionary<(PlayerId Player, ulong Id), int>.KeyCollection Finished => _finished.Keys;

    public void Register(FrameRouter frames) =>
        frames.On<TeleportFinished>((_, in frame) => _finished.TryAdd((frame.Player, frame.Order), 0));

    /// <summary>Takes over the open orders of some players; null if the database did not answer.</summary>
    public void Follow(IReadOnlyList<TeleportOrder>? orders)
    {
        // During an outage a player can reach any server, which must not take its order for a new one.
        foreach (var ((player, id), polls) in _finished)
        {
            if (orders is null && polls <= 1)
                TellPeers(player, id);
            else if (polls == ForgetAfterPolls)
                _finished.Remove((player, id));
            else if (orders is not null)
                _finished[(player, id)] = polls + 1;
        }

        foreach (var order in orders ?? [])
        {
            if (_finished.ContainsKey((order.Player, order.Id)))
                Finish(order.Player, order.Id);
            else if (players.Find(order.Player) is { } player && player.Crossing.Teleport?.Id != order.Id && player.Crossing.Landing?.Id != order.Id &&
                !_landed.Exists(landed => landed.Player.Id == order.Player && landed.Id == order.Id))
                Follow(player, order);
        }
    }

    /// <summary>Runs before the inputs: it moves players within their region, and puts those who have arrived on the ground.</summary>
    public void Step()
    {
        foreach (var player in players.All)
        {
            if (player is { Game.Destination: { } destination, Crossing: { Teleport: null, Landing: null } })
                Begin(player, destination);
            if (!player.Region.IsAuthoritative || (player.Crossing.Teleport ?? player.Crossing.Landing) is not { } teleport)
                continue;

            // An operator's order has no deadline: its player plays on meanwhile.
            player.Crossing.TeleportTicks = player.Game.Destination is not null || teleport.IsByPlayer ? player.Crossing.TeleportTicks + 1 : 0;
            if (!player.HasTransfer)
                Step(player);
        }

        for (var i = _landed.Count - 1; i >= 0; i--)
        {
            var (player, id, number) = _landed[i];
            var isDurable = player.Region.Durability.DurableNumber >= number;
            if (isDurable)
                Finish(player.Id, id);
            if (isDurable || player.Region.Lease.HasEnded)
                _landed.RemoveAt(i);
        }
    }

    /// <summary>The other region that a player's teleport is to begin to now; null if there is none.</summary>
    public RegionView? DueTarget(Player player)
    {
        if (player.Crossing.Teleport is not { } teleport || context.Map.RegionAt(teleport.Place) is not { Open: true, Owner: { } owner } target ||
            target.Region == player.Region.Id || !context.IsLinked(owner))
            return null;

        if (player.Crossing.TeleportAtTick is null && player.Client is { } client)
            players.Offer(player, client, owner);
        player.Crossing.TeleportAtTick ??= context.Tick + OfferTicks;
        return context.Tick >= player.Crossing.TeleportAtTick ? target : null;
    }

    /// <summary>The target has decided on a teleport. Both sides finish the order, so that it is not carried out again if one of them crashes.</summary>
    public void Ended(PlayerId id, Teleport teleport, bool arrived)
    {
        if (arrived)
            Finish(id, teleport.Id);
        else if (players.Find(id) is { } player)
            player.Crossing.TeleportAtTick = context.Tick + RetryTicks;
    }

    // An operator's order replaces a teleport of the game, but does not keep its player waiting beyond the deadline.
    private void Follow(Player player, in TeleportOrder order)
    {
        // Every server that knew of its end has crashed before the database heard of it.
        if (player.Game.LastOrder == order.Id)
        {
            if (player.IsVisible)
                Finish(player.Id, order.Id);
            return;
        }

        if ((player.Crossing.Teleport ?? player.Crossing.Landing) is { IsFallback: true } || (order.IsByPlayer && !rules.MayReturn(player, order.Id)))
            return;

        var place = order.Place ?? context.Options.SpawnPlace(context.Planet, player.Id);
        Begin(player, new Teleport(order.Id, place, IsToSpawn: order.Place is null) { IsByPlayer = order.IsByPlayer });
    }

    private static void Begin(Player player, Teleport teleport)
    {
        player.Crossing.Teleport = teleport;
        player.Crossing.TeleportAtTick = null;
    }

    private void Step(Player player)
    {
        if (players.IsHeld(player.Id))
            return;

        var region = player.Region;
        using var visit = context.Trail.Enter(region.Id, player.Id);
        if (player.Crossing.TeleportTicks > DeadlineTicks)
            GiveUp(player);
        if (player.Crossing.Teleport is { } teleport && region.Id.Contains(teleport.Place))
        {
            Move(player, teleport.Place);
            player.Crossing.Landing = teleport;
            player.Crossing.Teleport = null;
        }

        if (player.Crossing.Landing is not { } landing || region.Paging.PagedOut.IsNear(landing.Place))
            return;

        var place = landing.IsToSpawn ? ground.Near(landing.Place, region) : ground.Above(landing.Place);
        if (place != landing.Place)
            Move(player, place);
        End(player, landing, isAtDestination: !landing.IsFallback);
    }

    private static void Move(Player player, WorldPosition place)
    {
        player.Body = At(player.Body, place, player.Region.Origin);
        player.TeleportCount = TeleportCounter.After(player.TeleportCount);
    }

    // This server's own regions need neither a link nor a seat.
    private void GiveUp(Player player)
    {
        var late = (player.Crossing.Teleport ?? player.Crossing.Landing)!;
        if (late.Cause == TeleportCause.Operator)
            late = player.Game.Destination!;

        context.Output.Requests.Add(new TeleportGivenUp(player.Id, late.Place));
        player.Crossing.Teleport = null;
        player.Crossing.Landing = null;
        player.Crossing.TeleportTicks = 0;
        if (late is { IsToSpawn: true, IsFallback: false } && ground.LandOnThisServer(player.Place) is { } land)
            Begin(player, late with { Place = land, IsFallback = true });
        else
            End(player, late, isAtDestination: false);
    }

    private void End(Player player, Teleport teleport, bool isAtDestination)
    {
        player.Crossing.Landing = null;
        player.Crossing.TeleportTicks = 0;
        player.Unsaved = true;
        player.Game.Destination = null;
        if (teleport.Id != 0)
            player.Game.LastOrder = teleport.Id;
        if (isAtDestination || teleport.IsFallback)
            player.Game.CancelPushes();
        rules.Ended(player, new Arrival(teleport.Cause, isAtDestination));
        _landed.Add((player, teleport.Id, player.LogState()));
    }

    private void TellPeers(PlayerId player, ulong id)
    {
        foreach (var peer in context.Peers.Keys)
            context.Output.Send(peer, new TeleportFinished(player, id), Deadline.None);
    }

    private void Finish(PlayerId player, ulong id)
    {
        if (id == 0)
            return;

        _finished[(player, id)] = 0;
        TellPeers(player, id);
        context.Output.Requests.Add(new FinishTeleport(player, id));
    }
}

/// <summary>A teleport that the database may still list was carried out.</summary>
internal readonly record struct TeleportFinished(PlayerId Player, ulong Order) : IPeerFrame<TeleportFinished>
{
    public static byte Kind => 30;

    public static TeleportFinished Read(ref WireReader reader) => new(reader.Player(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Player).Put(Order);
}
