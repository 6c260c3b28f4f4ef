using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Runs the game in each tick: it wakes entities, runs the systems that are due, moves walkers and delivers messages. It also runs actions.</summary>
internal sealed class GameStage(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, PlayerRoster players,
    Surroundings surroundings, Messages messages, Access access, StructureContents contents, KnownStructures structures,
    Subscriptions subscriptions, ChatFilters filters, TerrainCopies terrainCopies, IReadOnlySet<string> handlersOff)
{
    /// <summary>The entities of a region that each tick checks for replaced components.</summary>
    private const int SweptRows = 32;
    private const uint TicksPerPlayerSweep = 15;

    private readonly Wakefulness _wakefulness = new(context, regions, players, surroundings);
    private readonly Population _population = new(context, regions, surroundings, handlersOff);
    private readonly Walkers _walkers = new(context, terrain, solids);
    private readonly List<(OwnedRegion Region, BodyId Id, Handler System)> _due = [];

    /// <summary>Runs the handlers; null until the world runs a game.</summary>
    public Transaction? Transaction => messages.Transaction;

    /// <summary>The world runs the game from now on.</summary>
    public void Activate(GameDefinition game, HandlerTimes? times, RecordedComponents recorded)
    {
        context.Activate(game);
        messages.Transaction ??= new Transaction(
            context, regions, terrain, solids, players, game, surroundings, access, contents, structures, terrainCopies, handlersOff)
        {
            Times = times,
            RecordedComponents = recorded,
        };
        messages.Transaction.HasLiteralNames = recorded.HasLiteralNames;
        Plant(context.Planted);
    }

    /// <summary>The world has these plants from now on; see <see cref="PlantedKinds"/>.</summary>
    public void Plant(ulong kinds)
    {
        context.Planted = kinds;
        if ((context.Content.HasScenery || terrain.WithScenery.Count > 0) &&
            (solids.Scenery?.Planted != kinds || solids.Scenery.Content != context.Content))
            solids.Scenery = new Scenery(terrain.Field, context.Content, kinds);
    }

    /// <summary>The named entity for which a player builds, which may be none; null while that is not known.</summary>
    public BodyId? ClanOf(Player player)
    {
        if (!Handles(PlayerEvent.BuildsFor))
            return default(BodyId);

        return Run(player, new Trigger { Event = PlayerEvent.BuildsFor }) == ActionRefusal.None
            ? new BodyId(Transaction!.Clan.IsPlayer ? 0 : Transaction.Clan.Value)
            : null;
    }

    public void Step()
    {
        if (context.Game is not { } game)
            return;

        // A build without pieces still has to keep solid what the next one has placed, during an update or after a rollback.
        if (solids.Scenery is null)
            Plant(context.Planted);

        Transaction!.Overruns.BeginTick();
        _population.Step(game, messages);
        _wakefulness.Step(game);
        subscriptions.Step(game, Transaction);
        RunPlayerSystems(game);
        RunEntitySystems(game);
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative)
                continue;

            _walkers.Step(region);
            messages.Step(region);
            Lifetimes.Step(region, context, Transaction);
            messages.Flush();
            if (game.Replacements.Length > 0)
                Sweep(region, game);
            Transaction.Loot.Step(region, Transaction);
        }

        _walkers.SearchPaths();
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

    /// <inheritdoc cref="Surroundings.AsSeen"/>
    public Entity? AsSeen(in Entity entity, Player by) => surroundings.AsSeen(entity, by);

    /// <summary>The body of a player or walker: as somebody saw it, or as it is.</summary>
    public Figure? FigureOf(in Entity entity, Player? by) => surroundings.FigureOf(entity, by);

    /// <summary>Whether a game action counts if the player reaches its target only where it saw it.</summary>
    public bool IsJudgedAsSeen(in PlayerAction action, in Entity target) => context.Game?.ActionOf(action.Size) is { } handler &&
        (handler.IsAsSeen || (surroundings.TryFind(target.Id, out var found) && found.Type is { IsHoldable: true }));

    /// <summary>Runs the handler of a game action whose target the player reaches, now or where it saw it.</summary>
    public ActionRefusal Act(Player player, in PlayerAction action, in Entity target, bool reachesNow)
    {
        if (context.Game?.ActionOf(action.Size) is not { } handler)
            return ActionRefusal.Impossible;

        // After a failover, inputs can come before the new connection's hello.
        var payload = GameAction.PayloadOf(action, stackalloc byte[Layout.ActionBytesMax]);
        if (!player.SeesGame ||
            (action.IsWide && player.Client!.Tails?.TryCopy(player.Inputs.Applied, payload[GameAction.HeadBytes..]) != true))
            return ActionRefusal.TooSoon;
        if (!handler.Event!.IsValid(payload))
            return ActionRefusal.Impossible;
        if (handler.Event.HasText(payload) && (!filters.IsReady(player.Client!) || filters.Of(player.Id) is { IsMuted: true }))
            return filters.IsReady(player.Client!) ? ActionRefusal.Blocked : ActionRefusal.TooSoon;

        var trigger = new Trigger { Target = target, Hand = action.Hand, IsAction = true, MustGrab = !reachesNow && !handler.IsAsSeen };
        var refusal = Transaction!.Run(player, [handler], trigger, payload);
        messages.Flush();
        return refusal;
    }

    /// <summary>A player's built-in action as the game's handlers see it; null if it has none for that.</summary>
    public BuiltInAction? Describe(Player player, in PlayerAction action, WorldPosition place)
    {
        if (!Handles(PlayerEvent.BeforeAction) && !Handles(PlayerEvent.AfterAction))
            return null;

        var kind = action.Kind;
        var hasTarget = kind is not (PlayerActionKind.Dig or PlayerActionKind.Fill or PlayerActionKind.Drop or PlayerActionKind.Build);
        surroundings.TryFind(new EntityId(hasTarget ? action.Target : 0, IsPlayer: kind == PlayerActionKind.Trade), out var found);
        var item = kind is PlayerActionKind.Fill or PlayerActionKind.Drop or PlayerActionKind.Trade or PlayerActionKind.Store
            or PlayerActionKind.Fetch ? action.ItemId : found.Item;
        return new BuiltInAction
        {
            Kind = kind,
            By = player.Id,
            Hand = action.Hand,
            Place = place,
            RadiusMetres = kind is PlayerActionKind.Dig or PlayerActionKind.Fill ? action.Size / TerrainTools.SizesPerMetre : 0,
            Target = found.Region.IsNone ? default : found.Entity with { Metres = found.Entity.Place.DistanceMetres(player.Place) },
            Item = item is { } id ? context.Content.FindItem(id)?.Name : null,
            Structure = context.Content.FindStructure(kind == PlayerActionKind.Build ? action.Target : found.Item?.Number ?? 0)?.Name,
        };
    }

    /// <summary>Runs the handlers before or after a built-in action.</summary>
    public ActionRefusal Raise(Player player, PlayerEvent kind, in BuiltInAction action) => Handles(kind)
        ? Run(player, new Trigger { Event = kind, BuiltIn = action, Target = action.Target, Hand = action.Hand })
        : ActionRefusal.None;

    /// <inheritdoc cref="Transaction.TryRunOnRemoved"/>
    public bool TryRunOnRemoved(OwnedRegion region, BodyId id, in EntityRemoval removal) =>
        Transaction?.TryRunOnRemoved(region, id, removal) != false;

    public void Flush()
    {
        if (Transaction is not null)
            messages.Flush();
    }

    public bool Handles(PlayerEvent kind) => context.Game?.HandlersOf(kind).IsEmpty == false;

    /// <summary>Runs the handlers of a <see cref="PlayerEvent"/>, unless the game is teleporting the player.</summary>
    public ActionRefusal Raise(Player player, in Trigger trigger) =>
        player.Game.Destination is null && Handles(trigger.Event!.Value) ? Run(player, trigger) : ActionRefusal.None;

    private ActionRefusal Run(Player player, in Trigger trigger)
    {
        var refusal = Transaction!.Run(player, context.Game!.HandlersOf(trigger.Event!.Value), trigger);
        messages.Flush();
        return refusal;
    }

    // Clients and other handlers read components too, so the conversion does not wait for a handler of the entity itself.
    private void Sweep(OwnedRegion region, GameDefinition game)
    {
        if (context.Tick % TicksPerPlayerSweep == 0)
        {
            foreach (var player in region.Players)
            {
                if (!player.HasTransfer && Transaction!.Changes.AreDue(player.Game.Components, game.Players))
                    Transaction!.Run(player, [Transaction.Nothing]);
            }
        }

        var entities = region.Entities;
        for (var i = 0; i < Math.Min(SweptRows, entities.ActiveCount); i++)
        {
            var entity = entities[entities.SweptRow = (entities.SweptRow + 1) % entities.ActiveCount];
            var components = entity.Components;
            if (entity.TypeIn(game) is { } type && Transaction!.Changes.AreDue(components.Bytes, type) &&
                region.TryGetResident(entity.Body.Id, out _))
                Transaction!.Run(region, entity, [Transaction.Nothing]);
        }
    }

    private void RunPlayerSystems(GameDefinition game)
    {
        foreach (var player in players.All)
        {
            foreach (var system in game.Players.Systems)
            {
                if (!IsDue(system, player.Id.Value) || player is not { IsInGame: true, HasTransfer: false, Region.IsAuthoritative: true })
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
        foreach (var region in regions.Due)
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
    private bool IsDue(Handler system, ulong id) => (context.Tick + (uint)id) % system.Ticks == 0;
}
