using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Notifies the client of a trade. An offer is valid for ten seconds; the player accepts it with the mirrored trade action. A completed trade is a gift from
/// the other player, or the acceptance of this player's own offer.
/// </summary>
/// <param name="Player">The other player.</param>
/// <param name="Given">The goods from the other player; the size is 0 if there are none.</param>
/// <param name="Asked">The goods for the other player; the size is 0 if there are none.</param>
/// <param name="IsDone">True for a completed trade, false for an offer.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind       23
///      1     8  Player     the other player
///      9     1  Given      the item from the other player
///     10     1  GivenSize  quantity in 64 material units or in pieces; 0 for nothing
///     11     1  Asked      the item for the other player
///     12     1  AskedSize  as GivenSize
///     13     1  Done       1: a completed trade; 0: an offer
///     14   0/4  Items   both item numbers in full, if either is 256 or higher
/// </code></remarks>
public readonly record struct TradeOffer(PlayerId Player, Goods Given, Goods Asked, bool IsDone)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 14;

    /// <summary>The encoded size in bytes if an item of a <see cref="Bag"/> is traded.</summary>
    public const int SizeMax = Size + 4;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.TradeOffer);
        writer.UInt64(Player.Value);
        writer.Byte(Given.Item.Number);
        writer.Byte(Given.Size);
        writer.Byte(Asked.Item.Number);
        writer.Byte(Asked.Size);
        writer.Byte(IsDone ? (byte)1 : (byte)0);
        if (Given.Id.IsInBag || Asked.Id.IsInBag)
        {
            writer.UInt16(Given.Id.Number);
            writer.UInt16(Asked.Id.Number);
        }

        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out TradeOffer offer)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var player = new PlayerId(reader.UInt64());
        var given = new Goods(new Item(reader.Byte()), reader.Byte());
        var asked = new Goods(new Item(reader.Byte()), reader.Byte());
        var done = reader.Byte();
        if (reader.Remaining > 0)
        {
            given = Goods.Of(new ItemId(reader.UInt16()), given.Size);
            asked = Goods.Of(new ItemId(reader.UInt16()), asked.Size);
        }

        offer = new TradeOffer(player, given, asked, done == 1);
        return reader.Complete && kind == MessageKind.TradeOffer && done <= 1 && IsItem(given.Id) && IsItem(asked.Id);

        static bool IsItem(ItemId item) => item.Number is < Inventory.ItemCount or >= ItemId.BagMin;
    }
}
