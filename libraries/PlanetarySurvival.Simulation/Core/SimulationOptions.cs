using System.ComponentModel.DataAnnotations;
using System.Globalization;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>How a server simulates.</summary>
public sealed class SimulationOptions : IValidatableObject
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Simulation";

    /// <summary>The most players that a server takes if <see cref="PlayersPerServerMax"/> is not set, however low its load.</summary>
    public const int PlayersPerServerCeiling = 2000;

    /// <summary>The most entities of each kind in one region.</summary>
    internal const int EntitiesPerRegionMax = 1024;

    /// <summary>Clients that stand by on one server beside its players; more are refused.</summary>
    internal const int StandbyClientsMax = 4096;

    /// <summary>Metres beyond its region at which a player is transferred, so that one on a border does not go back and forth.</summary>
    internal const float TransferHysteresisMetres = 2;

    /// <summary>Players above which logins queue; 0 leaves that to the measured load.</summary>
    [Range(0, 10_000)]
    public int PlayersPerServerMax { get; init; }

    /// <summary>The limit that is in force.</summary>
    public int Seats => PlayersPerServerMax > 0 ? PlayersPerServerMax : PlayersPerServerCeiling;

    /// <summary>Further seats for players who are in the world already. Those who walk in get half of them, and teleports all.</summary>
    [Range(0, 500)]
    public int ReservedSeats { get; init; } = 32;

    /// <summary>Seconds after which an idle player is logged out if others queue; 0 for never.</summary>
    [Range(0, 86_400)]
    public int IdleSeconds { get; init; } = 600;

    /// <summary>Seconds for which a player stays in the world after the client was lost.</summary>
    [Range(0, 3600)]
    public int LingerSeconds { get; init; } = 30;

    /// <summary>
    /// Bytes a second of snapshots for one client: 224 kbit/s. It includes the far tier, and edits of terrain that the client has.
    /// </summary>
    [Range(8_000, 1_000_000)]
    public int SnapshotBytesPerSecondMax { get; init; } = 28_000;

    /// <summary>
    /// A client with so many players in view gets 45 snapshots a second and fewer exact players, which saves its server CPU time.
    /// </summary>
    [Range(1, 100_000)]
    public int HalfRatePlayers { get; init; } = 200;

    /// <summary>Threads that build a crowd's snapshots, including the tick's; 0 for two fewer than there are cores, up to 8.</summary>
    [Range(0, 64)]
    public int SnapshotThreads { get; init; }

    /// <summary>Item drops that one player may have lying in one region, which holds 1024.</summary>
    [Range(1, EntitiesPerRegionMax)]
    public int DropsPerOwnerMax { get; init; } = 64;

    /// <summary>Structures that one player may have in one region, which holds 1024.</summary>
    [Range(1, EntitiesPerRegionMax)]
    public int StructuresPerOwnerMax { get; init; } = 200;

    /// <summary>
    /// One player's share of the 4,096 pieces that a 25 m chunk holds. Each base that it has there counts as six more.
    /// </summary>
    [Range(16, 4096)]
    public int PiecesPerOwnerMax { get; init; } = 1024;

    /// <summary>Where new players begin, each as "x,y,z" in metres from the planet's centre; the north pole if there are none.</summary>
    public IReadOnlyList<string> SpawnPoints { get; init; } = [];

    /// <summary>Whether a world that runs a game refuses clients that do not show it. Otherwise they play under its rules.</summary>
    public bool RefuseClientsWithoutGame { get; init; }

    /// <summary>
    /// A region with more players spaces its checkpoints out; see <c>SaveSchedule</c>. The simulator lowers it, so that a
    /// few players meet a crowd's delays.
    /// </summary>
    internal int PromptCheckpointPlayersMax { get; init; } = 16;

    /// <summary>Where a player begins that has never been saved.</summary>
    public WorldPosition SpawnPlace(Planet planet, PlayerId player) => planet.SpawnPlace(player, SpawnPositions());

    /// <summary>The <see cref="SpawnPoints"/> as positions.</summary>
    public WorldPosition[] SpawnPositions() => [.. SpawnPoints.Select(text => Position(text) ?? throw new FormatException(Problem(text)))];

    /// <inheritdoc/>
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        SpawnPoints.Where(text => Position(text) is null).Select(text => new ValidationResult(Problem(text)));

    private static string Problem(string text) =>
        $"{Section}:{nameof(SpawnPoints)} has \"{text}\". Expected x,y,z in metres from the planet's centre, 1 m to 10,000 km from it, such as 0,-8000,0.";

    // Positions get pasted from JSON and logs, with brackets and spaces.
    private static WorldPosition? Position(string? text)
    {
        var metres = Array.ConvertAll(
            (text ?? "").Split([',', ' ', '\t', '\r', '\n', '(', ')', '[', ']'], StringSplitOptions.RemoveEmptyEntries),
            part => double.TryParse(part, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN);
        return metres is [var x, var y, var z] && Math.Sqrt(x * x + y * y + z * z) is >= 1 and <= 10_000_000 ? WorldPosition.FromMetres(x, y, z) : null;
    }
}
