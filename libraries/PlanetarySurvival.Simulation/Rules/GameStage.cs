using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Runs the game in each tick: it wakes entities, runs the systems that are due, moves walkers and delivers messages. It also runs actions.</summary>
internal sealed class GameStage(ServerWorld world, Surroundings surroundings, Messages messages, Access access)
{
    private readonly Wakefulness _wakefulness = new(world, surroundings);
    private readonly List<(OwnedRegion Region, BodyId Id, Handler System)> _due = [];

    /// <summary>Runs the handlers; null until the world runs a game.</summary>
    public Transaction? Transaction => messages.Transaction;

    /// <summary>The world runs the game from now on.</summary>
    public void Activate(GameDefinition game)
    {
        world.Game = game;
        messages.Transaction ??= new Transaction(world, game, surroundings, access);
    }

    public void Step()
    {
        if (world.Game is not { } game)
            return;

        Transaction!.Overruns.BeginTick();
        _wakefulness.Step(game);
        RunPlayerSystems(game);
        RunEntitySystems(game);
        foreach (var region in world.DueRegions)
        {
            if (!region.IsAuthoritative)
                continue;

            Walkers.Step(region, world);
            messages.Step(region);
            Lifetimes.Step(region, world, Transaction.Committed);
            Transaction.Loot.Step(region);
        }
    }

    /// <summary>Finds the target of a game action. False if it names one that is not known here.</summary>
    public bool TryFindTarget(Player player, in PlayerAction action, out Entity target)
    {
        target = default;
        if (action.Target == 0 || !surroundings.TryFind(GameAction.TargetOf(action), out var found))
            return action.Target == 0;

        target = found.Entity with { Metres = found.Entity.Place.DistanceMetres(player.Place) };
        return true;
    }

    /// <summary>Runs the handler of a game action whose target the player reaches.</summary>
    public ActionRefusal Act(Player player, in PlayerAction action, in Entity target)
    {
        var payload = GameAction.PayloadOf(action, stackalloc byte[Layout.ActionBytesMax]);
        if (world.Game?.ActionOf(action.Size) is not { } handler || !handler.Event!.IsValid(payload))
            return ActionRefusal.Impossible;

        // After a failover, inputs can come before the new connection's hello.
        if (!player.SeesGame)
            return ActionRefusal.TooSoon;

        var refusal = Transaction!.Run(player, [handler], new Trigger(target), payload);
        messages.Flush();
        return refusal;
    }

    public bool Handles(PlayerEvent kind) => world.Game?.HandlersOf(kind).IsEmpty == false;

    /// <summary>Runs the handlers of a <see cref="PlayerEvent"/>, unless the rules leave the player alone.</summary>
    public ActionRefusal Raise(Player player, in Trigger trigger)
    {
        if (player is not { PlaysGame: true, Game.Destination: null } || !Handles(trigger.Event!.Value))
            return ActionRefusal.None;

        var refusal = Transaction!.Run(player, world.Game!.HandlersOf(trigger.Event.Value), trigger);
        messages.Flush();
        return refusal;
    }

    private void RunPlayerSystems(GameDefinition game)
    {
        foreach (var player in world.Players.Values)
        {
            foreach (var system in game.Players.Systems)
            {
                if (!IsDue(system, player.Id.Value) || player is not { IsInGame: true, Transfer: null, Region.IsAuthoritative: true })
                    continue;

                Transaction!.Run(player, [system]);
                messages.Flush();
            }
        }
    }

    // Handlers add and remove entities, so what is due is listed first.
    private void RunEntitySystems(GameDefinition game)
    {
        _due.Clear();
        foreach (var (region, id, type) in _wakefulness.Bodies)
            ListDue(region, id, type);
        foreach (var region in world.DueRegions)
        {
            foreach (var entity in region.Entities.Game.Awake)
                ListDue(region, entity.Record.Body.Id, entity.Type ??= entity.Record.TypeIn(game));
        }

        foreach (var (region, id, system) in _due)
        {
            if (!region.IsAuthoritative || !region.TryGetResident(id, out var entity))
                continue;

            Transaction!.Run(region, entity, [system]);
            messages.Flush();
        }
    }

    private void ListDue(OwnedRegion region, BodyId id, EntityType? type)
    {
        foreach (var system in type?.Systems ?? [])
        {
            if (IsDue(system, id.Value))
                _due.Add((region, id, system));
        }
    }

    // Entities take turns, so that all ticks cost the same.
    private bool IsDue(Handler system, ulong id) => (world.Tick + (uint)id) % system.Ticks == 0;
}
