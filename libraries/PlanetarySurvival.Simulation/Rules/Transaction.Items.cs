using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Rules;

// The items of the handler's own entity. They are read when it first needs them.
internal sealed partial class Transaction
{
    private bool _hasItems;
    private Stock _items;
    private Stock _itemsBefore;

    // The machine network of a structure whose contents were read.
    private RunningBase? _part;

    public override Stock Items => OwnItems;

    public override Stock Received => _trigger.Message is { Units: > 0 } message ? new Stock { [message.Item] = message.Units } : default;

    private ref Stock OwnItems
    {
        get
        {
            if (!_hasItems)
                ReadItems();
            return ref _items;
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
        _effects.Given[item] += units;
    }

    public override bool Take(ItemId item, uint units)
    {
        Count();
        if (!TryRemove(item, units))
            return false;

        _effects.Taken[item] += units;
        return true;
    }

    private bool TryRemove(ItemId item, uint units)
    {
        if (units == 0 || OwnItems[item] < units)
            return units == 0;

        _items[item] -= units;
        return true;
    }

    private void ReadItems()
    {
        _hasItems = true;
        _part = null;
        if (_entity.KindIn(Content) is { Stacks: > 0 } or { Machine: not null } &&
            (_part = contents.Prepare(_region, _entity.Body.Id)) is null)
            _refusal = ActionRefusal.TooSoon;
        _items = _itemsBefore = _player?.Items ?? _part?.ItemsOf(_entity.Body.Id) ?? HeldItems.In(_components.Block);
    }

    private void ReceiveItems()
    {
        if (_trigger.Message is { Units: > 0 } message && !GrantLimit.TryAdd(ref OwnItems, message.Item, message.Units))
            _refusal = ActionRefusal.Full;
    }

    // Decides where the items end up that an entity has after its handlers.
    private void CloseItems()
    {
        var isLeaving = _effects.Despawned > 0;
        if (_player is not null || !(_hasItems || isLeaving))
            return;

        // A named entity has no ground to put them on.
        var mustKeep = _self.NamedType > 0 && _trigger.Message is { Purpose: MessagePurpose.Returned };
        foreach (var (item, units) in OwnItems)
        {
            var kept = isLeaving ? 0 : mustKeep || _type is { ItemKinds: > 0 } ? units : Math.Min(units, _itemsBefore[item]);
            if (kept < units && !TrySendBack(item, units - kept))
                PutDown(item, units - kept);
            _items[item] = kept;
        }

        if (isLeaving || _items == _itemsBefore)
            return;

        if (!mustKeep && !HasRoomForItems())
            _refusal = ActionRefusal.Full;
        else if (_entity.Structure is null)
            _components.SetItems(_items);
    }

    private bool HasRoomForItems()
    {
        if (HeldItems.KindsOf(_items) > Math.Max(_type?.ItemKinds ?? 0, HeldItems.KindsOf(_itemsBefore)))
            return false;

        return _entity.KindIn(Content) is not { } kind || _itemsBefore.Covers(_items) || Content.Measure(_items).Stacks <= kind.Stacks;
    }

    private void CommitContents()
    {
        if (!_hasItems || _part is not { } part || _items == _itemsBefore)
            return;

        foreach (var (item, units) in _itemsBefore)
            part.Take(_entity.Body.Id, item, units - Math.Min(units, _items[item]));
        foreach (var (item, units) in _items)
        {
            if (units > _itemsBefore[item])
                part.Force(_entity.Body.Id, item, units - _itemsBefore[item]);
        }

        part.Keep();
    }

    private void PutDown(ItemId item, uint units)
    {
        RequirePlace("Putting items down");
        if (_region.Bodiless.Owed.Count + _putDown.Count >= OwedItems.CountMax)
            AwaitRoom("items on the ground", "its region owes too many already");

        _putDown.Add(new Pile(item, units, context.LootExpiry));
    }
}
