using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Rules;

// The items of the handler's own entity. They are read when it first needs them.
internal sealed partial class Transaction
{
    private readonly ItemEffect _items = new();

    public override Stock Items => OwnItems;

    public override Stock Received => _trigger.Message is { Units: > 0 } message ? new Stock { [message.Item] = message.Units } : default;

    private ref Stock OwnItems
    {
        get
        {
            if (!_items.AreRead)
                ReadItems();
            return ref _items.After;
        }
    }

    public override void Give(ItemId item, uint units)
    {
        Count();
        if (Content.FindItem(item) is null)
            throw new ArgumentException($"The content has no item {item}.", nameof(item));

        if (units > 0 && ((_player is null && _type is not { ItemKinds: > 0 }) || !GrantLimit.TryAdd(ref OwnItems, item, units)) &&
            (NamedSender is null || !TrySendBack(item, units)))
            PutDown(item, units);
        _tally.Given[item] += units;
    }

    public override bool Take(ItemId item, uint units)
    {
        Count();
        if (!TryRemove(item, units))
            return false;

        _tally.Taken[item] += units;
        return true;
    }

    private bool TryRemove(ItemId item, uint units)
    {
        if (units == 0 || OwnItems[item] < units)
            return units == 0;

        _items.After[item] -= units;
        return true;
    }

    private void ReadItems()
    {
        _items.AreRead = true;
        if (_entity.KindIn(Content) is { Stacks: > 0 } or { Machine: not null } &&
            (_items.Machines = contents.Prepare(_region, _entity.Body.Id)) is null)
            _refusal = ActionRefusal.TooSoon;
        _items.After = _items.Before = _player?.Items ?? _items.Machines?.ItemsOf(_entity.Body.Id) ?? HeldItems.In(_components.Block);
    }

    private void ReceiveItems()
    {
        if (_trigger.Message is { Units: > 0 } message && !GrantLimit.TryAdd(ref OwnItems, message.Item, message.Units))
            _refusal = ActionRefusal.Full;
    }

    // Decides where the items end up that an entity has after its handlers.
    private void CloseItems()
    {
        var isLeaving = _tally.Despawned > 0;
        if (_player is not null || !(_items.AreRead || isLeaving))
            return;

        // A named entity has no ground to put them on.
        var mustKeep = _self.NamedType > 0 && _trigger.Message is { Purpose: MessagePurpose.Returned };
        foreach (var (item, units) in OwnItems)
        {
            var kept = isLeaving ? 0 : mustKeep || _type is { ItemKinds: > 0 } ? units : Math.Min(units, _items.Before[item]);
            if (kept < units && !TrySendBack(item, units - kept))
                PutDown(item, units - kept);
            _items.After[item] = kept;
        }

        if (isLeaving || _items.After == _items.Before)
            return;

        if (!mustKeep && !HasRoomForItems())
            _refusal = ActionRefusal.Full;
        else if (_entity.Structure is null)
            _components.SetItems(_items.After);
    }

    private bool HasRoomForItems()
    {
        if (HeldItems.KindsOf(_items.After) > Math.Max(_type?.ItemKinds ?? 0, HeldItems.KindsOf(_items.Before)))
            return false;

        return _entity.KindIn(Content) is not { } kind || _items.Before.Covers(_items.After) || Content.Measure(_items.After).Stacks <= kind.Stacks;
    }

    private void PutDown(ItemId item, uint units)
    {
        RequirePlace("Putting items down");
        if (_region.Bodiless.Owed.Count + _items.PutDown.Count >= OwedItems.CountMax)
            AwaitRoom("items on the ground", "its region owes too many already");

        _items.PutDown.Add(new Pile(item, units, context.LootExpiry));
    }

    private void PutDownInventory(Player player)
    {
        foreach (var drop in Ruins.Above(player.Place, OwnItems, _region.NextBody, context, solids))
        {
            if (_region.Entities.TryAddLoot(drop.ExpiringAt(context.LootExpiry) with { DroppedBy = player.Id }, context.Options))
                _items.After[drop.Item] -= drop.Units;
        }
    }

    private sealed class ItemEffect : Effect
    {
        public Stock Before;
        public Stock After;

        public bool AreRead { get; set; }

        /// <summary>The machine network of a structure whose contents were read.</summary>
        public RunningBase? Machines { get; set; }

        public List<Pile> PutDown { get; } = [];

        public bool DropsInventory { get; set; }

        public override void Reset()
        {
            AreRead = DropsInventory = false;
            Machines = null;
            PutDown.Clear();
        }

        public override void Check(Transaction run) => run.CloseItems();

        public override void Commit(Transaction run)
        {
            for (var i = 0; i < PutDown.Count; i++)
                run.Loot.PutDown(run._region, PutDown[i], run.LootPlace(), dropsMax: EffectsMax - i);
            if (DropsInventory)
                run.PutDownInventory(run._player!);
            if (Machines is null || After == Before)
                return;

            foreach (var (item, units) in Before)
                Machines.Take(run._entity.Body.Id, item, units - Math.Min(units, After[item]));
            foreach (var (item, units) in After)
            {
                if (units > Before[item])
                    Machines.Force(run._entity.Body.Id, item, units - Before[item]);
            }

            Machines.Keep();
        }
    }
}
