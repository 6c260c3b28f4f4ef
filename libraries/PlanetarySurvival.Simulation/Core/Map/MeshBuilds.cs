namespace PlanetarySurvival.Simulation.Core;

/// <summary>What holds for the builds of all game servers together, as the leader has last told it (rule G7).</summary>
/// <param name="Components">Those that the game has on any of them.</param>
/// <param name="GivenUp">The components that the database has recorded as replaced or retired.</param>
internal sealed record MeshBuilds(ComponentSet Components, ComponentSet GivenUp)
{
    /// <summary>Until a leader has answered, another server may have any component.</summary>
    public static readonly MeshBuilds Unknown = new(default, default) { IsKnown = false };

    public bool IsKnown { get; private init; } = true;

    /// <summary>A mesh in which all servers have run this build for a while.</summary>
    public static MeshBuilds Of(GameDefinition? game) =>
        new(ComponentSet.Of(game?.ComponentNumbers ?? []), ComponentSet.Of(DroppedBy(game)));

    /// <summary>The components that a game replaces or retires and that no server has any more, but that are not yet given up.</summary>
    public ComponentSet ToGiveUp(GameDefinition? game) =>
        ComponentSet.Of(DroppedBy(game).Where(number => IsKnown && !Components.Contains(number) && !GivenUp.Contains(number)));

    private static IEnumerable<byte> DroppedBy(GameDefinition? game) =>
        game is null ? [] : game.Replacements.Select(replacement => replacement.Old.Number).Concat(game.Retired);
}

/// <summary>What the database said of the game's components when this server checked the world.</summary>
/// <param name="OfEarlierReleases">Those that the world had before it first ran a release after 1.2.</param>
/// <param name="GivenUp">Those that a build has replaced or retired.</param>
/// <param name="HasLiteralNames">See <see cref="GameContext.HasLiteralNames"/>.</param>
internal readonly record struct RecordedComponents(ComponentSet OfEarlierReleases, ComponentSet GivenUp, bool HasLiteralNames = false);
