using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// Read what players and operators have decided outside the game. A server asks about twice a second, with at most one request in flight. Always answered,
/// with <see cref="DirectivesLoad"/>.
/// </summary>
/// <param name="Players">The players on this server, and those whose clients have a standby connection to it.</param>
/// <param name="Owners">The players whose friend lists are needed.</param>
/// <param name="Regions">This server's regions that are not empty.</param>
public sealed record LoadDirectives(
    IReadOnlyList<PlayerId> Players, IReadOnlyList<PlayerId> Owners, IReadOnlyList<RegionId> Regions) : SimulationRequest
{
    /// <summary>The rows of the named entities that players subscribe to.</summary>
    internal IReadOnlyList<(RegionId Cell, ulong Id)> Subscribed { get; init; } = [];

    /// <summary>Null if no deadlines are read.</summary>
    internal DeadlinePage? Deadlines { get; init; }
}

/// <summary>Asks for the cells of the rows that are due by a time, in the order of their ids as signed numbers.</summary>
/// <param name="DueBy">The world's time, in milliseconds since 1970.</param>
/// <param name="ExpiredBy">The running time.</param>
/// <param name="After">The last cell of the previous page; none for the first.</param>
internal readonly record struct DeadlinePage(long DueBy, long ExpiredBy, RegionId After)
{
    public const int CellsMax = 64;

    public long AfterKey => After.IsNone ? long.MinValue : (long)After.Packed;
}

/// <summary>How a <see cref="LoadDirectives"/> ended.</summary>
/// <param name="Request">The request itself, not a copy.</param>
/// <param name="Directives">Null if the database did not answer.</param>
public sealed record DirectivesLoad(LoadDirectives Request, Directives? Directives);

/// <summary>The answer to a <see cref="LoadDirectives"/>.</summary>
public sealed record Directives
{
    /// <summary>Whom each owner lists as a friend. An owner without friends has no entries.</summary>
    public ILookup<PlayerId, PlayerId> Friends { get; init; } = Array.Empty<PlayerId>().ToLookup(player => player);

    /// <summary>Whom each of the players has blocked.</summary>
    public ILookup<PlayerId, PlayerId> Blocked { get; init; } = Array.Empty<PlayerId>().ToLookup(player => player);

    /// <summary>Those of the players that an operator has muted.</summary>
    public IReadOnlyCollection<PlayerId> Muted { get; init; } = [];

    /// <summary>The players' teleports that are due and not finished; at most one for each.</summary>
    public IReadOnlyList<TeleportOrder> Teleports { get; init; } = [];

    /// <summary>The ids of what an operator has ordered to be removed or cancelled in the regions.</summary>
    public IReadOnlyList<ulong> Removals { get; init; } = [];

    /// <summary>The first mail of each player beyond its saved cursor, in ascending order.</summary>
    public IReadOnlyList<Mail> Mail { get; init; } = [];

    /// <summary>Those of <see cref="LoadDirectives.Subscribed"/> that exist.</summary>
    internal IReadOnlyList<EntitySave> Copies { get; init; } = [];

    /// <summary>See <see cref="DeadlinePage"/>.</summary>
    internal IReadOnlyList<RegionId> DueCells { get; init; } = [];
}

/// <summary>A player is to be moved. The order stays in the database until a <see cref="FinishTeleport"/> names it.</summary>
/// <param name="Player">Who is moved.</param>
/// <param name="Id">Not 0, and different for each of the player's orders.</param>
/// <param name="Place">Where the feet are put; null for the player's spawn point.</param>
public readonly record struct TeleportOrder(PlayerId Player, ulong Id, WorldPosition? Place)
{
    /// <summary>The player has asked to return to its spawn point, which the game may refuse.</summary>
    public bool IsByPlayer { get; init; }
}

/// <summary>Mark a <see cref="TeleportOrder"/> as carried out. Not answered: the server repeats it while it still reads the order.</summary>
public sealed record FinishTeleport(PlayerId Player, ulong Id) : SimulationRequest
{
    /// <summary>The game has refused it. The order is deleted together with its cool-down.</summary>
    public bool IsRefused { get; init; }
}

/// <summary>Items that a shop or an operator grants to a player.</summary>
/// <param name="Player">Who gets them.</param>
/// <param name="Number">Higher than that of all earlier mail to the player.</param>
/// <param name="SavedNumber">The cursor in the player's row when the mail was read. Mail up to it was not read.</param>
/// <param name="Items">What is granted; null if the row is malformed. It then stays pending, and so does later mail to that player.</param>
public readonly record struct Mail(PlayerId Player, ulong Number, ulong SavedNumber, Stock? Items);
