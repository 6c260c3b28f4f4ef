using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>The type of a <see cref="PlayerAction"/>. The values are sent, so new ones are only appended.</summary>
public enum PlayerActionKind : byte
{
    /// <summary>No action.</summary>
    None = 0,

    /// <summary>Removes terrain inside a sphere.</summary>
    Dig = 1,

    /// <summary>Fills a sphere with carried material.</summary>
    Fill = 2,

    /// <summary>Picks up an item drop.</summary>
    Take = 3,

    /// <summary>Drops carried items, creating an item drop (a rigid body).</summary>
    Drop = 4,

    /// <summary>Crafts items from carried ones, using a recipe.</summary>
    Craft = 5,

    /// <summary>Spends experience to unlock a technology.</summary>
    Learn = 6,

    /// <summary>Gives items to another player, optionally asking for items in return.</summary>
    Trade = 7,

    /// <summary>Builds a structure from carried items.</summary>
    Build = 8,

    /// <summary>Puts carried items into a structure. With a size of 0 it only queries the contents.</summary>
    Store = 9,

    /// <summary>Takes items out of a structure.</summary>
    Fetch = 10,

    /// <summary>Dismantles a structure.</summary>
    Dismantle = 11,

    /// <summary>Sets a machine's recipe.</summary>
    Instruct = 12,

    /// <summary>Deals one damage point to a structure, which is destroyed when the damage reaches its strength.</summary>
    Strike = 13,

    /// <summary>Repairs some of a structure's damage.</summary>
    Mend = 14,

    /// <summary>An action that the game defines. Send it only after a <see cref="ComponentUpdate"/> message has shown that the world runs the game.</summary>
    Game = 15,

    /// <summary>Places a piece. This kind and the later ones need <see cref="ProtocolExtensions.Scenery"/>.</summary>
    PlacePiece = 16,

    /// <summary>Deals one damage point to a piece.</summary>
    StrikePiece = 17,

    /// <summary>Repairs some of a piece's damage.</summary>
    MendPiece = 18,

    /// <summary>Dismantles a piece.</summary>
    DismantlePiece = 19,

    /// <summary>Harvests a plant.</summary>
    Harvest = 20,
}

/// <summary>
/// An action, such as digging, crafting or trading. It is sent in the <see cref="PlayerInput"/> of the tick in which it is performed, so like every input it is
/// applied exactly once and in order, despite packet loss, region transfers and server crashes.
/// </summary>
/// <param name="Kind">The action type.</param>
/// <param name="Hand">The hand that performs it.</param>
/// <param name="Item">The item to fill with, drop, trade, store or fetch.</param>
/// <param name="Size">
/// Depends on the kind: the sphere radius in 1/16 m; the quantity to drop, give, store or fetch, in multiples of 64 material units or in pieces; the number of
/// times to craft; or the number of the recipe to set on a machine.
/// </param>
/// <param name="X">
/// The target offset along the world x axis, in 1/1024 m from the point between the feet after this input's movement step. For a trade, the item of
/// <see cref="Asked"/>.
/// </param>
/// <param name="Y">The target offset along the world y axis. For a trade, the size of <see cref="Asked"/>.</param>
/// <param name="Z">The target offset along the world z axis.</param>
/// <param name="Target">The id of the body or player, or the number of the recipe, technology or structure type; 0 if none.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      1 dig, 2 fill, 3 take, 4 drop, 5 craft, 6 learn, 7 trade, 8 build, 9 store, 10 fetch, 11 dismantle, 12 instruct, 13 strike, 14 mend,
///                         15 game, 16 place a piece, 17 strike one, 18 mend one, 19 dismantle one, 20 harvest
///      1     1  Hand      bit 7: right hand; bit 6: IsWide; bits 0 to 4: Item
///      2     1  Size      radius in 1/16 m; quantity in 64 material units or in pieces; craft count; recipe number; or kind of piece
///      3     6  X, Y, Z   1/1024 m from the point between the feet, along the world axes; for a trade, the item and Size asked for, and 0
///      9     8  Target    id of the body or player; number of the recipe, technology or structure type; otherwise 0.
///                         The id of a piece or plant. To place a piece: the key of its grid (upper half) and its spot in that;
///                         or, to begin a grid at X, Y, Z, its yaw
/// </code></remarks>
public readonly record struct PlayerAction(PlayerActionKind Kind, Hand Hand, Item Item, byte Size, short X, short Y, short Z, ulong Target)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Bytes = 17;

    /// <summary>
    /// The inputs from one action of a player to the next, which allows six actions a second. With
    /// <see cref="ProtocolExtensions.TwoHands"/>, the other hand may act at once, and the next action waits for both.
    /// </summary>
    public const int TicksBetween = 15;

    /// <summary>The smallest radius of a dig or fill: 0.5 m.</summary>
    public const byte RadiusMin = 8;

    /// <summary>The largest radius of a dig or fill: 2 m.</summary>
    public const byte RadiusMax = 32;

    /// <summary>The units of material in a <see cref="Size"/> of 1: one full voxel.</summary>
    public const int UnitsPerSize = 64;

    private const int RightHand = 0x80;
    private const int Wide = 0x40;
    private const int ItemMask = Inventory.ItemCount - 1;

    /// <summary>
    /// Whether the item or recipe has a number from 256 on. That number is then in <see cref="Target"/> for a drop, and in <see cref="Z"/> otherwise. Like
    /// <see cref="PlayerActionKind.Game"/>, it needs a world that runs a game. For an action of the game, it says that
    /// <see cref="MessageKind.ActionTail"/> carries more bytes.
    /// </summary>
    public bool IsWide { get; init; }

    /// <summary>The item to fill with, drop, trade, store or fetch, of any type.</summary>
    public ItemId ItemId => !IsWide ? Item : new ItemId(Kind == PlayerActionKind.Drop ? (ushort)Target : (ushort)Z);

    /// <summary>The number of the recipe to set on a machine.</summary>
    public ushort Recipe => IsWide ? (ushort)Z : Size;

    /// <summary>For a trade: the goods that the player gives.</summary>
    public Goods Given => Goods.Of(ItemId, Size);

    /// <summary>For a trade: the goods that the player asks for in return.</summary>
    public Goods Asked => Goods.Of(new ItemId((ushort)X), (byte)Y);

    /// <summary>Creates a trade with another player.</summary>
    public static PlayerAction Trade(PlayerId other, Goods given, Goods asked) =>
        new PlayerAction(PlayerActionKind.Trade, Hand.Right, default, given.Size, (short)asked.Id.Number, asked.Size, 0, other.Value).With(given.Id);

    /// <summary>Returns this drop, trade, store or fetch for an item of any type.</summary>
    public PlayerAction With(ItemId item) => !item.IsInBag ? this with { Item = new Item((byte)item.Number), IsWide = false }
        : Kind == PlayerActionKind.Drop ? this with { Item = default, Target = item.Number, IsWide = true }
        : this with { Item = default, Z = (short)item.Number, IsWide = true };

    /// <summary>Writes <see cref="Bytes"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        writer.Byte((byte)Kind);
        writer.Byte((byte)((Hand == Hand.Right ? RightHand : 0) | (IsWide ? Wide : 0) | (Item.Number & ItemMask)));
        writer.Byte(Size);
        writer.Int16(X);
        writer.Int16(Y);
        writer.Int16(Z);
        writer.UInt64(Target);
    }

    /// <summary>Reads <see cref="Bytes"/> bytes. Malformed data, such as an unknown kind, sets <see cref="WireReader.Failed"/>.</summary>
    public static PlayerAction Read(ref WireReader reader)
    {
        var kind = (PlayerActionKind)reader.Byte();
        var hand = reader.Byte();
        if (kind is PlayerActionKind.None or > PlayerActionKind.Harvest || (hand & ~(RightHand | Wide | ItemMask)) != 0)
            reader.Fail();

        return new PlayerAction(
            kind, hand >= RightHand ? Hand.Right : Hand.Left, new Item((byte)(hand & ItemMask)), reader.Byte(), reader.Int16(), reader.Int16(),
            reader.Int16(), reader.UInt64())
        {
            IsWide = (hand & Wide) != 0,
        };
    }
}
