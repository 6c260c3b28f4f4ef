using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client.Actions;

/// <summary>An action as it was asked for, before it is known in which input it rides.</summary>
/// <param name="Kind">What is done.</param>
/// <param name="Hand">With which hand.</param>
/// <param name="Item">Of a fill, drop, trade, store or fetch.</param>
/// <param name="Size">As in <see cref="PlayerAction"/>.</param>
/// <param name="Place">Where.</param>
/// <param name="Target">The body, recipe, technology, player or kind of structure that is meant; 0 if none.</param>
internal readonly record struct ActionWish(PlayerActionKind Kind, Hand Hand, Item Item, byte Size, WorldPosition Place, ulong Target)
{
    private const float RadiusStepsPerMetre = 16;

    /// <summary>Of a trade: what is asked for.</summary>
    public Goods Asked { get; init; }

    /// <summary>The item or recipe, if its number is 256 or higher; otherwise 0.</summary>
    public ushort WideNumber { get; init; }

    /// <summary>The whole action, if it does not depend on the position at which it is sent, like those of a game.</summary>
    public PlayerAction Encoded { get; init; }

    /// <summary>Of a game action: its bytes beyond the first six; null if they are all zero.</summary>
    public byte[]? Tail { get; init; }

    /// <summary>What the player saw when it was asked for. Its tick is a moment of the playback clock.</summary>
    public ActionView View { get; init; }

    /// <summary>Whether only a server that runs the game can read it.</summary>
    public bool NeedsGame => Kind >= PlayerActionKind.Game || WideNumber != 0 || Encoded.IsWide;

    /// <summary>A ball of ground. Throws if its radius cannot be sent.</summary>
    public static ActionWish Ball(PlayerActionKind kind, Hand hand, WorldPosition place, float radiusMetres, Material material)
    {
        const float min = PlayerAction.RadiusMin / RadiusStepsPerMetre, max = PlayerAction.RadiusMax / RadiusStepsPerMetre;
        if (radiusMetres is not (>= min and <= max))
            throw new ArgumentOutOfRangeException(nameof(radiusMetres), $"The radius must be from {min} to {max} m, but is {radiusMetres} m.");

        return new ActionWish(kind, hand, material, (byte)MathF.Round(radiusMetres * RadiusStepsPerMetre), place, 0);
    }

    /// <summary>Something to lay down, store or fetch. Throws if so much cannot be sent.</summary>
    public static ActionWish Items(PlayerActionKind kind, Hand hand, WorldPosition place, ItemId item, int units, BodyId structure = default)
    {
        var (min, max) = ((int)item.UnitsPerSize, byte.MaxValue * (int)item.UnitsPerSize);
        if (units < min || units > max)
            throw new ArgumentOutOfRangeException(nameof(units), $"The quantity of this item must be {min} to {max} units, but is {units}.");

        return Of(kind, hand, Goods.Of(item, (byte)(units / min)), place, structure.Value);
    }

    public static ActionWish Of(PlayerActionKind kind, Hand hand, Goods goods, WorldPosition place, ulong target) => goods.Id.IsInBag
        ? new ActionWish(kind, hand, default, goods.Size, place, target) { WideNumber = goods.Id.Number }
        : new ActionWish(kind, hand, goods.Item, goods.Size, place, target);

    public static ActionWish Of(in PlayerAction encoded, byte[]? tail) =>
        new(encoded.Kind, encoded.Hand, default, 0, default, 0) { Encoded = encoded, Tail = tail };

    /// <summary>A recipe to follow some times. Throws if so often cannot be sent.</summary>
    public static ActionWish Craft(Recipe recipe, int times, WorldPosition place)
    {
        if (times is < 1 or > byte.MaxValue)
            throw new ArgumentOutOfRangeException(nameof(times), $"The craft count must be 1 to {byte.MaxValue}, but is {times}.");

        return new ActionWish(PlayerActionKind.Craft, Hand.Right, default, (byte)times, place, (ulong)recipe.Number);
    }

    /// <summary>
    /// Counted from the feet, as it travels: both sides have them within a correction. What is far beyond any reach ends at the bound and is refused there.
    /// </summary>
    public PlayerAction From(WorldPosition feet)
    {
        var action = Kind switch
        {
            _ when Encoded.Kind != PlayerActionKind.None => Encoded,
            PlayerActionKind.Trade => PlayerAction.Trade(new PlayerId(Target), new Goods(Item, Size), Asked),
            _ => new PlayerAction(Kind, Hand, Item, Size, Bounded(Place.X - feet.X), Bounded(Place.Y - feet.Y), Bounded(Place.Z - feet.Z), Target),
        };
        return WideNumber == 0 ? action : action.With(new ItemId(WideNumber));

        static short Bounded(long units) => (short)Math.Clamp(units, short.MinValue, short.MaxValue);
    }
}
