using System.Buffers.Binary;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace PlanetarySurvival.Storage;

/// <summary>The personal data stored for one player. Credentials and the servers' internal bookkeeping are omitted.</summary>
/// <param name="Player">The player id, as 16 hex digits.</param>
/// <param name="Name">The login name, which other players see.</param>
/// <param name="CreatedAt">When the account was created.</param>
/// <param name="Sessions">The number of tickets issued to the player.</param>
public sealed record PlayerFile(string Player, string Name, DateTime CreatedAt, long Sessions)
{
    /// <summary>The last saved state; null if the player never joined.</summary>
    public PlayerState? State { get; init; }

    /// <summary>The names of the player's friends, who may use the player's structures.</summary>
    public IReadOnlyList<string> Friends { get; init; } = [];

    /// <summary>The names of the players whose chat the player has blocked.</summary>
    public IReadOnlyList<string> Blocks { get; init; } = [];

    /// <summary>The accounts at other providers that sign in as this player.</summary>
    public IReadOnlyList<PlayerIdentity> Identities { get; init; } = [];

    /// <summary>Transfers between servers in the last month, newest first.</summary>
    public IReadOnlyList<PlayerTransfer> Transfers { get; init; } = [];

    /// <summary>The most recent ban; null if there was none.</summary>
    public PlayerBan? Ban { get; init; }

    /// <summary>The most recent mute; null if there was none.</summary>
    public PlayerBan? Mute { get; init; }

    /// <summary>The most recent teleport order; null if there was none.</summary>
    public StoredTeleport? Teleport { get; init; }

    /// <summary>What shops and operators have granted.</summary>
    public IReadOnlyList<StoredMail> Mail { get; init; } = [];

    /// <summary>What the player built, emptied, dismantled or destroyed while the history was kept, newest first.</summary>
    public IReadOnlyList<PlayerStructureEvent> History { get; init; } = [];

    /// <summary>The same for pieces.</summary>
    public IReadOnlyList<PlayerPieceEvent> PieceHistory { get; init; } = [];

    /// <summary>The reports that the player has made, newest first. Those about it are left out, to protect the reporters.</summary>
    public IReadOnlyList<FiledReport> Reports { get; init; } = [];

    /// <summary>The player's structures; null if they were not searched for.</summary>
    public IReadOnlyList<PlayerStructure>? Structures { get; init; }

    /// <summary>The pieces that the player has built; null if they were not searched for.</summary>
    public IReadOnlyList<PlayerPiece>? Pieces { get; init; }

    /// <summary>All of it as JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, PlayerFileJson.Default.PlayerFile);
}

/// <summary>A player's last saved state. Items and technologies are given by their numbers in <c>PlanetarySurvival.World/Content</c>.</summary>
/// <param name="Place">The position; null if it was never saved.</param>
/// <param name="Experience">Total experience gained.</param>
/// <param name="Technologies">The technologies that the player has unlocked.</param>
/// <param name="Inventory">The items that the player carries.</param>
/// <param name="SavedAt">When the state was saved.</param>
public sealed record PlayerState(
    PlayerPlace? Place, long Experience, IReadOnlyList<int> Technologies, IReadOnlyList<PlayerItem> Inventory, DateTime SavedAt)
{
    /// <summary>The game's components, each as its number, length and bytes; null if there are none.</summary>
    public byte[]? Components { get; init; }
}

/// <summary>A position in metres from the planet's centre.</summary>
public sealed record PlayerPlace(double X, double Y, double Z)
{
    /// <summary>The distance to another position.</summary>
    public double DistanceMetres(PlayerPlace other) => double.Hypot(double.Hypot(X - other.X, Y - other.Y), Z - other.Z);

    /// <summary>The form that <c>ops</c> accepts as a place, to a tenth of a metre.</summary>
    public override string ToString() => FormattableString.Invariant($"{X:0.#},{Y:0.#},{Z:0.#}");
}

/// <summary>An item and its quantity.</summary>
public sealed record PlayerItem(int Item, uint Units)
{
    /// <summary>Reads a stored inventory, which has an unsigned 32-bit quantity for each item number.</summary>
    internal static PlayerItem[] ReadAll(byte[] inventory) =>
    [
        .. Enumerable.Range(0, inventory.Length / 4)
            .Select(i => new PlayerItem(i, BinaryPrimitives.ReadUInt32LittleEndian(inventory.AsSpan(4 * i)))).Where(item => item.Units > 0),
    ];

    /// <summary>Reads an inventory of 32 items, which a bag may follow.</summary>
    internal static PlayerItem[] ReadWithBag(byte[] items) => items.Length <= 128 ? ReadAll(items) : [.. ReadAll(items[..128]), .. ReadBag(items[128..])];

    /// <summary>Reads a <c>Bag</c>: a count (2), then each item (2) and its units (4).</summary>
    internal static PlayerItem[] ReadBag(byte[] bag) =>
    [
        .. Enumerable.Range(0, BinaryPrimitives.ReadUInt16LittleEndian(bag)).Select(i => 2 + 6 * i)
            .Select(at => new PlayerItem(BinaryPrimitives.ReadUInt16LittleEndian(bag.AsSpan(at)), BinaryPrimitives.ReadUInt32LittleEndian(bag.AsSpan(at + 2)))),
    ];

    /// <summary>Reads a <c>Stock</c>: a mask of the first 32 items (4), the units of each of those (4), then a bag.</summary>
    internal static PlayerItem[] ReadStock(byte[] stock)
    {
        var first = Enumerable.Range(0, 32).Where(item => (BinaryPrimitives.ReadUInt32LittleEndian(stock) >> item & 1) != 0)
            .Select((item, i) => new PlayerItem(item, BinaryPrimitives.ReadUInt32LittleEndian(stock.AsSpan(4 + 4 * i)))).ToArray();
        return [.. first, .. ReadBag(stock[(4 + 4 * first.Length)..])];
    }
}

/// <summary>A transfer from one server to another, and whether it succeeded.</summary>
public sealed record PlayerTransfer(DateTime At, string From, string To, bool Arrived);

/// <summary>A linked account: <c>oidc</c>, <c>steam</c> or <c>meta</c>, the OpenID Connect issuer or else an empty text, and the user's id there.</summary>
public sealed record PlayerIdentity(string Provider, string Issuer, string Subject, DateTime LinkedAt);

/// <summary>A ban or mute imposed by an operator.</summary>
public sealed record PlayerBan(DateTime Until, string Reason);

/// <summary>A report of another player, who is given by its id.</summary>
public sealed record FiledReport(DateTime At, string Player, string Reason);

/// <summary>A structure: the number of its kind, and its position.</summary>
public sealed record PlayerStructure(int Kind, PlayerPlace Place);

/// <summary>Something that the player did to a structure, and the items involved.</summary>
public sealed record PlayerStructureEvent(DateTime At, string Action, PlayerStructure Structure, IReadOnlyList<PlayerItem> Items);

/// <summary>A piece: the name of its kind, and its centre.</summary>
public sealed record PlayerPiece(string Name, PlayerPlace Place);

/// <summary>Something that the player did to a piece.</summary>
public sealed record PlayerPieceEvent(DateTime At, string Action, PlayerPiece Piece);

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web, WriteIndented = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PlayerFile))]
internal sealed partial class PlayerFileJson : JsonSerializerContext;
