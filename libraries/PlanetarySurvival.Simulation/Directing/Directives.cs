using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Directing;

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
