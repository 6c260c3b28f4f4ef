using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Edits;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Rules;

// What a handler sends: messages, timers, terrain edits and the teleports of entities.
internal sealed partial class Transaction
{
    private const long TimerMillisecondsMax = 366 * 24 * 3_600_000L;

    private readonly List<EntityRecord> _timers = [];

    public override EntityId Sender => _trigger.Sender;

    public override EntityAddress SenderAddress => _trigger.Letter?.From ?? default;

    private long PostedExpiry => world.RunningTime.ToUnixTimeMilliseconds() + Letter.PostedMilliseconds;

    private long NearExpiry => world.RunningTime.ToUnixTimeMilliseconds() + Letter.NearMilliseconds;

    public override void Dig(WorldPosition place, double radiusMetres, PlayerId by) =>
        Edit(LetterKind.Dig, new PlaceOrder(place, By: by), radiusMetres);

    public override void Fill(WorldPosition place, double radiusMetres, Material material, PlayerId by) =>
        Edit(LetterKind.Fill, new PlaceOrder(place, Material: material, By: by), radiusMetres);

    /// <summary>
    /// In the handler of an undelivered message: its sender, if that is a named entity and so has no ground to put items on.
    /// </summary>
    private EntityAddress? NamedSender => _entity.IsMessage && _trigger.Letter is { From: { NamedType: > 0 } sender } ? sender : null;

    private protected override bool Send(
        in EntityAddress to, Layout message, ReadOnlySpan<byte> payload, (ItemId Item, uint Units) items, bool isPosted, long? at)
    {
        Count();
        if (to.Id.IsNone)
            throw new ArgumentException($"{message.Name} has no recipient.", nameof(to));
        if (!isPosted)
            RequirePlace(nameof(Send));
        if (!TryRemove(items.Item, items.Units))
            return false;

        var isRefund = _entity.IsMessage && to.Id == Sender;
        var address = to.Place != default ? to : isRefund ? SenderAddress : to with { Place = _self.Place };
        var from = items.Units > 0 ? NamedSender ?? _self : _self;
        var letter = isPosted || isRefund
            ? new Letter(LetterKind.Posted, message.Number, address, from, PostedExpiry)
            : new Letter(LetterKind.Near, message.Number, address, from, NearExpiry);
        letter = letter with { Item = items.Item, Units = items.Units };
        if (at is { } dueAt)
            SetTimer(letter, payload, message.Name, dueAt);
        else
            Send(letter, payload, message.Name);
        return true;
    }

    private void SetTimer(in Letter letter, ReadOnlySpan<byte> payload, string name, long dueAt)
    {
        if (dueAt > Now + TimerMillisecondsMax)
            throw Exceeded($"sets the timer {name} for more than a year ahead");
        if (_timers.Count >= EffectsMax)
            throw Exceeded($"sets more than {EffectsMax} timers");

        // A timer that has fired has freed a place. Without this reserve, a full region would end all timers that repeat.
        var dormant = _region.Entities.Game.Dormant;
        var isRepeat = _timers.Count == 0 && _trigger.Letter is { WasTimer: true };
        var room = Math.Min(
            DormantRecords.TimersMax + (isRepeat ? RegionEntities.CountMax : 0) - dormant.TimerCount,
            DormantRecords.RestoredMax - 1 - dormant.All.Count) - _timers.Count;
        var own = dormant.TimersFrom(letter.From.Id) + _timers.Count;
        if (room <= 0)
            throw Exceeded($"sets the timer {name} in a region in which {DormantRecords.TimersMax} timers are waiting");
        if (!isRepeat && own > 0 && own >= (IsFirstVisit ? room : room / 4))
        {
            var who = IsFirstVisit ? "population" : "its entity";
            throw Exceeded($"sets the timer {name}, but {who} has used up its share of the region's timers");
        }

        var timer = letter with { Kind = LetterKind.Timer, ExpiresAt = Math.Max(dueAt, Now) };
        _timers.Add(timer.Seal(_region.NextBody(), payload, _self.Place));
    }

    // Otherwise building and dismantling again and again would fill the region with timers that nobody will get.
    private void DropTimersOf(OwnedRegion region, EntityId removed)
    {
        var dormant = region.Entities.Game.Dormant;
        for (var row = dormant.All.Count - 1; row >= 0 && dormant.TimersFrom(removed) > 0; row--)
        {
            ref readonly var timer = ref dormant.All[row].Record;
            if (Envelope.Of(timer.Components).To != removed || Letter.Of(timer) is not { Units: 0, To.NamedType: 0 } letter ||
                Game.UndeliveredOf(letter.Number) is not null)
                continue;

            region.Entities.Remove(timer.Body.Id);
            Committed?.Invoke(region, new GameEffects { Undelivered = 1 });
        }
    }

    private void Send(in Letter letter, ReadOnlySpan<byte> payload, string name)
    {
        if (_sent.Count >= EffectsMax && letter.Kind != LetterKind.Returned)
            throw Exceeded($"sends more than {EffectsMax} messages");

        // An undelivered message frees its own place. Without this reserve, a full region could never send its refunds.
        var room = Math.Min(_region.Entities.RoomForMessages + (_entity.IsMessage ? EffectsMax : 0), RoomForRecords);
        if (room <= Outbox.Count + _sent.Count + _created.Count)
            throw Exceeded($"sends {name} from a region in which {RegionEntities.CountMax} messages are pending");
        if (!_entity.IsMessage && WhoseShareIsUsedUp(letter) is { } who)
            throw Exceeded($"sends {name}, but {who} has used up its share of the region's pending messages");

        _sent.Add(letter.Seal(_region.NextBody(), payload, _self.Place));
    }

    // The items that an undelivered message still has go back to its sender, once.
    private bool TrySendBack(ItemId item, uint units)
    {
        if (!_entity.IsMessage || _trigger.Letter is not { Kind: not LetterKind.Returned, From: { Id.IsNone: false } sender })
            return false;

        Send(new Letter(LetterKind.Returned, 0, sender, default, PostedExpiry) { Item = item, Units = units }, [], "items");
        return true;
    }

    // Regions may split meanwhile, so each of the smallest cells that the ball touches gets a message.
    private void Edit(LetterKind kind, PlaceOrder order, double radiusMetres)
    {
        CountRange(order.Place.DistanceMetres(_self.Place));
        RequirePlace(kind.ToString());
        var size = Math.Round(radiusMetres * GroundEdits.SizesPerMetre);
        if (size is not (>= PlayerAction.RadiusMin and <= PlayerAction.RadiusMax))
            throw Exceeded($"edits the terrain within {radiusMetres:0.##} m: the limits are 0.5 and 2 m");
        if ((int)order.Material >= Inventory.MaterialCount)
            throw new InvalidOperationException($"{order.Material} is no material.");

        Span<RegionId> cells = stackalloc RegionId[Surroundings.Corners];
        for (var i = 0; i < cells.Length; i++)
        {
            // The brush also changes the voxels next to the ball.
            var corner = Surroundings.Corner(order.Place, radiusMetres + 1, i);
            cells[i] = RegionId.At(corner, RegionId.LevelMax);
            if (!cells[..i].Contains(cells[i]))
                Order(kind, corner, order with { Size = (byte)size });
        }
    }

    private void Order(LetterKind kind, WorldPosition at, in PlaceOrder order) => Send(
        new Letter(kind, 0, new EntityAddress { Place = at }, _self, NearExpiry),
        order.Write(stackalloc byte[PlaceOrder.Bytes]), kind == LetterKind.Move ? "a teleport" : "a terrain edit");

    // Shares shrink as the region fills, so several busy senders leave room too. Each destination has its own, so that a closed region
    // holds up nothing else (rule F8). A sender without pending messages needs only room.
    private string? WhoseShareIsUsedUp(in Letter letter)
    {
        var entities = _region.Entities.Game;
        var room = _region.Entities.RoomForMessages - Outbox.Count;
        var pending = entities.MessagesFrom(_self.Id);
        if (pending + Outbox.Count + _sent.Count < room / 4 && entities.Messages.Length < room)
            return null;

        var leaves = letter.Travels && !_region.Id.Contains(letter.To.Place);
        var target = leaves ? world.Map.RegionAt(letter.To.Place)?.Region ?? RegionId.At(letter.To.Place) : default;
        var outgoing = entities.CountOutgoing(_region.Id, _self.Id, target);
        if (leaves && outgoing.ToTarget > 0 && outgoing.ToTarget >= room)
            return $"the destination, region {target},";

        pending = leaves ? outgoing.FromSenderToTarget : pending - outgoing.FromSender;
        foreach (var (_, message) in Outbox)
            pending += Envelope.Of(message.Components).From == _self.Id ? 1 : 0;
        return (pending > 0 && pending + _sent.Count >= room / 4) || (leaves && outgoing.FromSender >= room) ? "its entity" : null;
    }
}
