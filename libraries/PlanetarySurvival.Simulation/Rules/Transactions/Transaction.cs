using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Runs the game's handlers. They change copies, which replace the state only if all of them return. The changes then enter the region's log in one tick, so
/// they become durable together. One object serves all handlers in turn.
/// </summary>
internal sealed partial class Transaction(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, PlayerRoster players, GameDefinition game,
    Surroundings surroundings, Access access, StructureContents contents, KnownStructures structures, TerrainCopies terrainCopies,
    IReadOnlySet<string> handlersOff) : GameContext(game)
{
    /// <summary>For a transaction that only moves items or upgrades components.</summary>
    public static readonly Handler Nothing = new("the mesh", static _ => { });

    private static readonly Handler Upgrade = new(nameof(GameBuilder.Replaces), static c => ((Transaction)c).UpgradeComponents());
    private static readonly Handler DespawnOnly = new(nameof(EntityType.ExpiresAfter), static c => ((Transaction)c)._tally.Despawned = 1);

    private readonly HandlerLog _log = new(context);
    private readonly ComponentScratch _components = new();
    private readonly byte[] _payload = new byte[Layout.ComponentBytesMax];
    private OwnedRegion _region = null!;
    private Player? _player;
    private EntityRecord _entity;
    private EntityType? _type;
    private Entity _self;
    private Trigger _trigger;
    private Handler? _last;
    private int _payloadLength;
    private GameEffects _tally;
    private int _calls;
    private ActionRefusal _refusal;
    private InvalidOperationException? _exceeded;

    /// <summary>The messages of committed handlers. <see cref="Messages"/> delivers or logs them before the tick ends.</summary>
    public Queue<(OwnedRegion Region, Message Message)> Outbox { get; } = new();

    public Overruns Overruns => field ??= new(context);

    public Loot Loot => field ??= new(context);

    /// <summary>See <see cref="ComponentChanges"/>.</summary>
    public RecordedComponents RecordedComponents { get; init; }

    public ComponentChanges Changes => field =
        ReferenceEquals(field?.Builds, context.Builds) ? field : new ComponentChanges(Game, context.Builds, RecordedComponents);

    /// <summary>Null if nothing is timed.</summary>
    public HandlerTimes? Times { get; init; }

    /// <summary>The name of the handler that runs now. Other threads may read it.</summary>
    public string? Running { get; private set; }

    /// <summary>Whether the last run has ended because a handler threw or is switched off.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Called after a handler with effects has committed, in time for entries of the same log frame.</summary>
    public Action<OwnedRegion, GameEffects>? Committed { get; set; }

    /// <summary>Lets the simulator fail a handler.</summary>
    public Action<Handler>? AfterHandler { get; set; }

    // In the order in which they are checked, and then committed. Creating entities is the last step that can fail.
    private Effect[] Effects => field ??= [_messages, _hands, _motion, new ComponentEffect(), _items, _subject, _spawns];

    /// <summary>Runs those of the handlers whose component a player has. Returns why nothing changed, if so.</summary>
    public ActionRefusal Run(Player player, ReadOnlySpan<Handler> handlers, in Trigger trigger = default, ReadOnlySpan<byte> payload = default)
    {
        HasFailed = false;
        if (players.IsHeld(player.Id))
            return ActionRefusal.TooSoon;

        using var visit = context.Trail.Enter(player.Region.Id, player.Id);
        _region = player.Region;
        _player = player;
        _entity = default;
        _type = Game.Players;
        _self = Surroundings.Of(player.Id, player.Place);
        _components.Begin(player.Game.Components);
        return Run(handlers, trigger, payload);
    }

    /// <summary>The same for an entity that is not leaving its region, for an undelivered message, or for a cell.</summary>
    public ActionRefusal Run(
        OwnedRegion region, in EntityRecord entity, ReadOnlySpan<Handler> handlers, in Trigger trigger = default, ReadOnlySpan<byte> payload = default)
    {
        using var visit = context.Trail.Enter(region.Id, entity: entity.Body.Id);
        _region = region;
        _player = null;
        _entity = entity;
        _type = entity.TypeIn(Game);
        _self = Surroundings.Of(entity) with
        {
            Id = entity.HasBody ? entity.Body.Id : default,
            NamedType = _type is { IsNamed: true } ? _type.Number : default,
        };
        _components.Begin(entity.HasBody ? _entity.Components.Bytes : default);
        return Run(handlers, trigger, payload);
    }

    /// <summary>Writes a line of the mesh's own to the handlers' log.</summary>
    public void Report(string subject, EntityId entity, string text) => _log.Write(subject, entity, text);

    /// <summary>Asks the game whether an order may be carried out. It waits for a handler that fails.</summary>
    public ActionRefusal Ask(OwnedRegion region, in Message order, in BuiltInAction action)
    {
        if (Game.HandlersOf(PlayerEvent.BeforeAction) is not { IsEmpty: false } checks)
            return ActionRefusal.None;

        surroundings.Refresh();
        var trigger = new Trigger { Event = PlayerEvent.BeforeAction, BuiltIn = action };
        var refusal = Run(region, EntityRecord.Bodiless(order.Id, order.To.Place), checks, trigger);
        return HasFailed ? ActionRefusal.TooSoon : refusal;
    }

    /// <summary>The caller removes the entity afterwards, and then flushes. False if it has to try again later.</summary>
    public bool TryRunOnRemoved(OwnedRegion region, BodyId id, in EntityRemoval removal)
    {
        if (Game.HandlersOf(PlayerEvent.Removed) is { IsEmpty: false } handlers && region.Entities.TryGet(id, out var entity) &&
            entity.TypeIn(Game) is not null &&
            Run(region, entity, handlers, new Trigger { Event = PlayerEvent.Removed, Removal = removal }) == ActionRefusal.TooSoon)
            return false;

        DropTimersOf(region, id, firing: default);
        return true;
    }

    /// <summary>Runs an entity's OnRemoved handlers, removes it and puts down its items, all or nothing. False if it has to wait.</summary>
    public bool TryExpire(OwnedRegion region, in EntityRecord entity)
    {
        var trigger = new Trigger { Event = PlayerEvent.Removed, Removal = new EntityRemoval(RemovalCause.Expired, default) };
        var handlers = entity.TypeIn(Game) is null ? [] : Game.HandlersOf(PlayerEvent.Removed);
        var refusal = Run(region, entity, [.. handlers, DespawnOnly], trigger);

        // A handler that fails does not keep the entity alive.
        if (refusal is not (ActionRefusal.None or ActionRefusal.TooSoon) && !handlers.IsEmpty)
            refusal = Run(region, entity, [DespawnOnly], trigger);
        return refusal == ActionRefusal.None;
    }

    private ActionRefusal Run(ReadOnlySpan<Handler> handlers, in Trigger trigger, ReadOnlySpan<byte> payload)
    {
        HasFailed = false;
        if (!AnyApplies(handlers))
            return ActionRefusal.Impossible;

        Begin(trigger, payload);
        HandlerGuard.Begin();
        try
        {
            if (Changes.AreDue(_components.Block, _type) && handlers[0] != DespawnOnly)
                Call(Upgrade);
            ReceiveItems();
            Call(handlers);
            if (trigger.MustGrab && _hands.Grabbed is null && _refusal != ActionRefusal.Elsewhere)
                _refusal = ActionRefusal.OutOfReach;
            if (_tally.Despawned > 0 && _player is null && trigger.Event != PlayerEvent.Removed)
                Call(Game.HandlersOf(PlayerEvent.Removed));
            if (trigger.Event is PlayerEvent.ReturnsToSpawn or PlayerEvent.BeforeAction or PlayerEvent.ReadsCopy or PlayerEvent.BuildsFor ||
                _refusal != ActionRefusal.None)
                return _refusal;

            foreach (var effect in Effects)
                effect.Check(this);
        }
        catch (Exception exception) when (_last is not null)
        {
            if (HandlerGuard.Overrun is not null)
                Overruns.Note(_last, _self.Id, trigger);
            _log.Failed(_last.Name, _self.Id, HandlerGuard.Overrun ?? exception);
            HasFailed = true;
            return ActionRefusal.Impossible;
        }
        finally
        {
            Running = null;
            HandlerGuard.End();
        }

        if (_refusal != ActionRefusal.None)
            return _refusal;

        foreach (var effect in Effects)
            effect.Commit(this);
        if (_tally != default)
            Committed?.Invoke(_region, _tally);
        return ActionRefusal.None;
    }

    private bool Applies(Handler handler) => handler.Component is null || _type?.Has(handler.Component) == true;

    private bool AnyApplies(ReadOnlySpan<Handler> handlers)
    {
        foreach (var handler in handlers)
        {
            if (Applies(handler))
                return true;
        }

        return false;
    }

    private void UpgradeComponents() => _components.Upgrade(Changes, _type);

    private void Begin(in Trigger trigger, ReadOnlySpan<byte> payload)
    {
        // A newer build's message may have more fields.
        _payloadLength = Math.Min(payload.Length, _payload.Length);
        payload[.._payloadLength].CopyTo(_payload);
        _trigger = trigger;
        _tally = new GameEffects
        {
            Delivered = trigger.IsMessage && !trigger.IsUndelivered ? 1 : 0,
            Undelivered = trigger.IsUndelivered ? 1 : 0,
            Spawned = trigger.CreatesSelf ? 1 : 0,
        };
        _last = null;
        foreach (var effect in Effects)
            effect.Reset();
        _calls = 0;
        _foundCount = 0;
        _cellRandomCount = 0;
        _refusal = ActionRefusal.None;
        _exceeded = null;
    }

    private void Call(ReadOnlySpan<Handler> handlers)
    {
        foreach (var handler in handlers)
        {
            if (_refusal == ActionRefusal.None && Applies(handler))
                Call(handler);
        }
    }

    private void Call(Handler handler)
    {
        _last = handler;
        Running = handler.Name;

        // Switching off a BeforeAction or OnRemoved handler must not block the action or the removal.
        if (handlersOff.Count > 0 && handlersOff.Contains(handler.Name))
        {
            HasFailed = handler.PlayerEvent is not (PlayerEvent.BeforeAction or PlayerEvent.Removed);
            _refusal = HasFailed ? ActionRefusal.Impossible : _refusal;
            return;
        }

        if (Overruns.MustRest(handler, _self.Id, _trigger.Sender))
            _refusal = ActionRefusal.TooSoon;
        else if (Times is not null && handler.Index >= 0)
            Times.Run(handler, this);
        else
            handler.Run(this);

        // The handler may have caught it.
        if ((_exceeded ?? HandlerGuard.Overrun) is { } exceeded)
            throw exceeded;

        AfterHandler?.Invoke(handler);
    }

    private void AwaitReplacement(Layout component)
    {
        if (Changes.IsGivenUp(component))
            Await($"this server runs the build that has replaced or retired {component.Name}");
        else if (Changes.IsWaiting(component))
            Await($"every server's build knows {component.Name}");
    }

    private void Await(string condition)
    {
        _log.Waits(_last!.Name, _self.Id, condition);
        Refuse(ActionRefusal.TooSoon);
    }

    private void Count(int calls = 1)
    {
        if ((_calls += calls) > CallsMax)
            throw Exceeded($"called its context more than {CallsMax} times");
    }

    private InvalidOperationException Exceeded(string limit) => _exceeded ??= new InvalidOperationException($"The handler {limit}.");

    /// <summary>One kind of change, which handlers collect in copies.</summary>
    private abstract class Effect
    {
        public virtual void Reset()
        {
        }

        /// <summary>After the last handler. It may refuse the transaction or throw.</summary>
        public virtual void Check(Transaction run)
        {
        }

        /// <summary>After all checks have passed. It cannot fail.</summary>
        public virtual void Commit(Transaction run)
        {
        }
    }
}
