namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>Items that a handler has put down, and for which there was no room yet.</summary>
internal sealed class OwedItems(BodyId id, WorldPosition place, Pile pile) : BodilessRecord(id, place)
{
    /// <summary>For each region.</summary>
    public const int CountMax = 2048;

    public Pile Pile { get; } = pile;

    public override Stock Items => new() { [Pile.Item] = Pile.Units };
}

/// <summary>Items of one type, with their <see cref="Expiry"/>.</summary>
internal readonly record struct Pile(ItemId Item, uint Units, uint ExpiresAt);
