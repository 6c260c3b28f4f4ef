using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// Carries out <see cref="TeleportOrder"/>s and the teleports of the game. A teleport to another region is an ordinary transfer whose commit has another
/// position. Before it, the destination is activated and linked to, and the client is offered a standby connection there. The order stays in the database until
/// the arrival is durable.
/// </summary>
internal sealed class Teleports(ServerWorld world, KnownStructures structures)
{
    /// <summary>Time for the client to open its standby connection.</summary>
    private const uint OfferTicks = ProtocolLimits.TickRate / 2;

    /// <summary>After a refusal, as by a full server. Each attempt freezes the player for a moment.</summary>
    private const uint RetryTicks = 5 * ProtocolLimits.TickRate;

    /// <summary>A finished order is remembered until the database has answered this many polls in a row without it.</summary>
    private const int ForgetAfterPolls = 120;

    /// <summary>A spawn point is searched for the ground from so far above.</summary>
    private const int SkyMetres = 48;

    /// <summary>More than the relief of any planet.</summary>
    private const int RockMetresMax = 1000;

    private readonly Dictionary<(PlayerId Player, ulong Id), int> _finished = [];
    private readonly List<(Player Player, ulong Id, ulong Number)> _landed = [];

    /// <summary>The same body, at rest at another place.</summary>
    public static PlayerBody At(in PlayerBody body, WorldPosition place, WorldPosition origin) =>
        body with { Position = place.RelativeTo(origin), Velocity = default };

    /// <summary>The orders that are known to be finished. The poll asks about their players wherever they are.</summary>
    public Dictionary<(PlayerId Player, ulong Id), int>.KeyCollection Finished => _finished.Keys;

    public void OnFinished(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var (player, id) = (new PlayerId(reader.UInt64()), reader.UInt64());
        if (reader.Complete && id != 0)
            _finished.TryAdd((player, id), 0);
    }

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
            else if (world.Players.TryGetValue(order.Player, out var player) && player.Teleport?.Id != order.Id && player.Landing?.Id != order.Id &&
                !_landed.Exists(landed => landed.Player.Id == order.Player && landed.Id == order.Id))
                Begin(player, new Teleport(order.Id, order.Place ?? world.Options.SpawnPlace(world.Planet, player.Id), IsToSpawn: order.Place is null));
        }
    }

    /// <summary>Runs before the inputs: it moves players within their region, and puts those who have arrived on the ground.</summary>
    public void Step()
    {
        foreach (var player in world.Players.Values)
        {
            if (player is { Game.Destination: { } destination, Teleport: null, Landing: null })
                Begin(player, destination);
            if (player.Region.IsAuthoritative && player.Transfer is null && (player.Teleport ?? player.Landing) is not null)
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
        if (player.Teleport is not { } teleport || world.Map.RegionAt(teleport.Place) is not { Open: true, Owner: { } owner } target ||
            target.Region == player.Region.Id || !world.IsLinkedAndCurrent(owner))
            return null;

        if (player.TeleportAtTick is null && player.Client is { } client)
            world.Offer(player, client, owner);
        player.TeleportAtTick ??= world.Tick + OfferTicks;
        return world.Tick >= player.TeleportAtTick ? target : null;
    }

    /// <summary>The target has decided on a teleport. Both sides finish the order, so that it is not carried out again if one of them crashes.</summary>
    public void Ended(PlayerId id, Teleport teleport, bool arrived)
    {
        if (arrived)
            Finish(id, teleport.Id);
        else if (world.Players.TryGetValue(id, out var player))
            player.TeleportAtTick = world.Tick + RetryTicks;
    }

    private static void Begin(Player player, Teleport teleport)
    {
        player.Teleport = teleport;
        player.TeleportAtTick = null;
    }

    private void Step(Player player)
    {
        if (world.HeldPlayers.Contains(player.Id))
            return;

        var region = player.Region;
        using var visit = world.Trail.Enter(region.Id, player.Id);
        if (player.Teleport is { } teleport && region.Id.Contains(teleport.Place))
        {
            player.Body = At(player.Body, teleport.Place, region.Origin);
            player.Landing = teleport;
            player.Teleport = null;
        }

        if (player.Landing is not { } landing || region.Paging.PagedOut.IsNear(landing.Place))
            return;

        player.Body = At(player.Body, FreePlace(landing), region.Origin);
        player.Landing = null;
        player.Unsaved = true;
        if (landing.Id == 0)
            player.Game.Destination = null;
        _landed.Add((player, landing.Id, player.LogState()));
    }

    // Anybody can learn where a player spawns, and build a trap there.
    private WorldPosition FreePlace(Teleport teleport)
    {
        var place = teleport.IsToSpawn ? Vertical.Above(teleport.Place, SkyMetres) : teleport.Place;
        if ((teleport.IsToSpawn || GroundQueries.Depth(world.Field, place, default) > 0) &&
            GroundQueries.TryFloor(world.Field, place, RockMetresMax, out var floor))
            place = floor;

        while (IsBuiltOver(place))
            place = Vertical.Above(place, 0.25);
        return place;
    }

    private bool IsBuiltOver(WorldPosition feet) => structures.Any(structure => BuildRules.Overlap(structure.Body, KinematicCapsule.Of(default, feet)));

    private void TellPeers(PlayerId player, ulong id)
    {
        foreach (var peer in world.Peers.Keys)
        {
            var writer = new WireWriter(world.Output.Reserve(17));
            writer.Byte((byte)PeerFrameKind.TeleportFinished);
            writer.UInt64(player.Value);
            writer.UInt64(id);
            world.Output.CommitPeer(peer, writer.Length, Deadline.None);
        }
    }

    private void Finish(PlayerId player, ulong id)
    {
        if (id == 0)
            return;

        _finished[(player, id)] = 0;
        TellPeers(player, id);
        world.Output.Requests.Add(new FinishTeleport(player, id));
    }
}
