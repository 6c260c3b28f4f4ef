using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The server's response to a <see cref="PlayerAction"/>.</summary>
/// <param name="Sequence">The sequence number of the input that carried the action.</param>
/// <param name="Refusal">Why the action was rejected; <see cref="ActionRefusal.None"/> if it succeeded.</param>
/// <param name="Body">The id of the item drop that was picked up or created, or of the structure; 0 if none.</param>
/// <param name="Spent">
/// The units of the action's item that were used to fill, dropped, stored or given away. For a strike or repair, the structure's damage points; 0 if it was
/// destroyed.
/// </param>
/// <param name="Gained">The items added to the inventory.</param>
/// <param name="Contents">The structure's contents after the action.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      20
///      1     4  Sequence  of the input that carried the action
///      5     1  Refusal   0 if the action succeeded
///      6     8  Body      id of the item drop picked up or created, or of the structure; 0 if none
///     14     4  Spent     units used to fill, dropped, stored or given away; for a strike or repair, the structure's damage points
///     18     n  Gained    see Inventory
///   18+n     n  Contents  of the structure, see Inventory
///      .     n  Bags      GainedBag and ContentsBag, unless both are empty; only after a GameHello
/// </code></remarks>
public readonly record struct ActionAnswer(uint Sequence, ActionRefusal Refusal, ulong Body, uint Spent, Inventory Gained, Inventory Contents = default)
{
    /// <summary>The minimum message size in bytes.</summary>
    public const int SizeMin = 18 + 2 * Inventory.SizeMin;

    /// <summary>The maximum message size in bytes, without bags.</summary>
    public const int SizeMax = 18 + 2 * Inventory.SizeMax;

    /// <summary>The items from 256 on that were added to the player's bag.</summary>
    public Bag GainedBag { get; init; }

    /// <summary>The structure's items from 256 on after the action.</summary>
    public Bag ContentsBag { get; init; }

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.ActionAnswer);
        writer.UInt32(Sequence);
        writer.Byte((byte)Refusal);
        writer.UInt64(Body);
        writer.UInt32(Spent);
        Gained.Write(ref writer);
        Contents.Write(ref writer);
        if (!GainedBag.IsEmpty || !ContentsBag.IsEmpty)
        {
            GainedBag.Write(ref writer);
            ContentsBag.Write(ref writer);
        }

        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ActionAnswer answer)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var (sequence, refusal, body, spent) = (reader.UInt32(), (ActionRefusal)reader.Byte(), reader.UInt64(), reader.UInt32());
        answer = new ActionAnswer(sequence, refusal, body, spent, Inventory.Read(ref reader), Inventory.Read(ref reader));
        if (reader.Remaining > 0)
            answer = answer with { GainedBag = Bag.Read(ref reader), ContentsBag = Bag.Read(ref reader) };
        return reader.Complete && kind == MessageKind.ActionAnswer && refusal <= ActionRefusal.Unsupported;
    }
}

/// <summary>Why the server rejected an action. A rejected action changes nothing. New values are only appended.</summary>
public enum ActionRefusal : byte
{
    /// <summary>The action succeeded.</summary>
    None = 0,

    /// <summary>The size, item, position, recipe, technology, trade or structure is invalid, or a conveyor could never carry anything.</summary>
    Impossible = 1,

    /// <summary>
    /// An earlier action's <see cref="PlayerAction.TicksBetween"/> inputs have not passed, the machines there are still catching up on time
    /// in which no player was near, or the server is still loading the terrain there or the friend list of the structure's owner. Try
    /// again.
    /// </summary>
    TooSoon = 2,

    /// <summary>The target is too far from the hand, the hand from the head, or one player from the other.</summary>
    OutOfReach = 3,

    /// <summary>
    /// Terrain or a structure blocks the line from head to hand to target, the building site is occupied, or a structure stands on the terrain to be edited.
    /// </summary>
    Blocked = 4,

    /// <summary>The player carries none of the item, or less than the recipe or structure requires.</summary>
    NotCarried = 5,

    /// <summary>
    /// The body or player does not exist, the player was teleported after it was seen, another player took the body first, or the trade
    /// partner no longer has the offered goods.
    /// </summary>
    Gone = 6,

    /// <summary>The position, body or other player is in another region. The player is transferred there shortly: try again.</summary>
    Elsewhere = 7,

    /// <summary>
    /// The region has reached its limit of edits or bodies, the player has used up its share of them, an inventory count would overflow, or the structure has
    /// no room for the item.
    /// </summary>
    Full = 8,

    /// <summary>The action would have no effect: there is nothing to dig, fetch or repair, no room to fill, or the technology is already unlocked.</summary>
    Nothing = 9,

    /// <summary>The position or body is in a region that is currently unreachable.</summary>
    Unreachable = 10,

    /// <summary>
    /// The player is over the carry limit and must drop something first. A trade is rejected if either player would be over the limit afterwards.
    /// </summary>
    Overloaded = 11,

    /// <summary>The technology that the recipe requires, or a prerequisite of the technology, is not unlocked.</summary>
    Unlearned = 12,

    /// <summary>The player has less unspent experience than the technology costs.</summary>
    Inexperienced = 13,

    /// <summary>
    /// Only the structure's owner may dismantle it, and only the owner and the owner's friends may fetch from it, repair it, set its recipe, connect a
    /// conveyor to it or build inside it.
    /// </summary>
    NotOwner = 14,

    /// <summary>The terrain does not support a structure there.</summary>
    Unsupported = 15,
}
