namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Decides which of the game's replacements and retirements may run (rule G7). A server that still has the old component would read it
/// as zeros afterwards. Until then the new component is not used either, or a player would have one state on each kind of server.
/// A build that comes back after its component was given up does not use that component.
/// </summary>
internal sealed class ComponentChanges
{
    private readonly HashSet<Layout> _kept = [];
    private readonly HashSet<Layout> _waiting = [];
    private readonly ComponentSet _givenUp;

    /// <param name="game">This server's game.</param>
    /// <param name="builds">The builds of all servers.</param>
    /// <param name="recorded">What this server has read at its start, which holds before any leader has answered.</param>
    public ComponentChanges(GameDefinition game, MeshBuilds builds, RecordedComponents recorded)
    {
        Builds = builds;
        _givenUp = builds.GivenUp | recorded.GivenUp;

        // Only what the leader says counts for deleting and converting, because it also tells each server that joins later.
        Retired = [.. game.Retired.Where(number => builds.GivenUp.Contains(number) && !builds.Components.Contains(number))];

        // Each round can find a further link of a chain, or another part of a split.
        for (var round = 0; round <= game.Replacements.Length; round++)
        {
            foreach (var (_, old, component, _) in game.Replacements)
            {
                // Releases up to 1.2 recorded nothing as given up. They have made the replacements whose components they recorded.
                if (!builds.Components.Contains(old.Number) && !_kept.Contains(old) && !_waiting.Contains(old) &&
                    (builds.GivenUp.Contains(old.Number) || recorded.OfEarlierReleases.Contains(component.Number)))
                    continue;

                _kept.Add(old);
                _waiting.Add(component);
            }
        }
    }

    public MeshBuilds Builds { get; }

    /// <summary>The components whose bytes may be deleted.</summary>
    public byte[] Retired { get; }

    public bool MayRun(Replacement replacement) => !_kept.Contains(replacement.Old);

    /// <summary>Whether handlers must not use a component yet.</summary>
    public bool IsWaiting(Layout component) => _waiting.Count > 0 && _waiting.Contains(component);

    /// <summary>Whether a later build has replaced or retired a component of this one.</summary>
    public bool IsGivenUp(Layout component) => _givenUp.Contains(component.Number);

    /// <summary>Whether a block has bytes that are to be deleted or converted.</summary>
    public bool AreDue(ReadOnlySpan<byte> block, EntityType? type)
    {
        foreach (var number in Retired)
        {
            if (!ComponentBlock.Find(block, number).IsEmpty)
                return true;
        }

        foreach (var replacement in type?.Replacements ?? [])
        {
            if (!ComponentBlock.Find(block, replacement.Old.Number).IsEmpty && MayRun(replacement))
                return true;
        }

        return false;
    }
}
