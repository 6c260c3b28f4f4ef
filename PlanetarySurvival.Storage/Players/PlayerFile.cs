using System.Text.Json;
using System.Text.Json.Serialization;

namespace PlanetarySurvival.Storage;

/// <summary>What the database has about one player, for that player. What lets the player in, and what servers note for each other, is left out.</summary>
/// <param name="Player">The number that the world knows the player by, as 16 hex digits.</param>
/// <param name="Name">The name to log in with, which others see.</param>
/// <param name="CreatedAt">When the account was made.</param>
/// <param name="Sessions">How often the player was let in.</param>
public sealed record PlayerFile(string Player, string Name, DateTime CreatedAt, long Sessions)
{
    /// <summary>How the player was last; null if it never came in.</summary>
    public PlayerState? State { get; init; }

    /// <summary>The names of those whom it lets use what it has built.</summary>
    public IReadOnlyList<string> Friends { get; init; } = [];

    /// <summary>When it went from one server to another in the last month, the newest first.</summary>
    public IReadOnlyList<PlayerTransfer> Transfers { get; init; } = [];

    /// <summary>Until when it was shut out the last time, and why; null if never.</summary>
    public PlayerBan? Ban { get; init; }

    /// <summary>What it has built; null if that was not looked for.</summary>
    public IReadOnlyList<PlayerStructure>? Structures { get; init; }

    /// <summary>All of it as JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, PlayerFileJson.Default.PlayerFile);
}

/// <summary>How a player was when it was last saved. Items and technologies are named by their numbers, as in <c>PlanetarySurvival.World/Content</c>.</summary>
/// <param name="Place">Where it was; null if it was never saved.</param>
/// <param name="Experience">All that was ever gained.</param>
/// <param name="Technologies">Those that it knows.</param>
/// <param name="Inventory">What it carries.</param>
/// <param name="SavedAt">When that was.</param>
public sealed record PlayerState(
    PlayerPlace? Place, long Experience, IReadOnlyList<int> Technologies, IReadOnlyList<PlayerItem> Inventory, DateTime SavedAt);

/// <summary>Metres from the planet's centre.</summary>
public sealed record PlayerPlace(double X, double Y, double Z);

/// <summary>So many units of an item.</summary>
public sealed record PlayerItem(int Item, uint Units);

/// <summary>A way from one server to another, and whether the player arrived.</summary>
public sealed record PlayerTransfer(DateTime At, string From, string To, bool Arrived);

/// <summary>An operator shut the player out.</summary>
public sealed record PlayerBan(DateTime Until, string Reason);

/// <summary>A structure, by the number of its kind.</summary>
public sealed record PlayerStructure(int Kind, PlayerPlace Place);

[JsonSourceGenerationOptions(
    JsonSerializerDefaults.Web, WriteIndented = true, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PlayerFile))]
internal sealed partial class PlayerFileJson : JsonSerializerContext;
