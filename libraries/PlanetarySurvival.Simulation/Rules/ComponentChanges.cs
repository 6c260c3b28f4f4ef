using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Decides which of the game's replacements and retirements may run (rule G7). A server that still has the old component would read it
/// as zeros afterwards. Until then the new component is not used either, or a player would have one state on each kind of server.
/// </summary>
internal sealed class ComponentChanges
{
    private readonly HashSet<Layout> _kept = [];
    private readonly HashSet<Layout> _waiting = [];

    /// <param name="game">This server's game.</param>
    /// <param name="builds">The builds of all servers.</param>
    /// <param name="ofEarlierReleases">The components that the world had before it first ran this release.</param>
    public ComponentChanges(GameDefinition game, MeshBuilds builds, IReadOnlySet<byte> ofEarlierReleases)
    {
        Builds = builds;
        Retired = [.. game.Retired.Where(number => builds.AreOfOwnLevel && !builds.AnyHas(number))];

        // Each round can find a further link of a chain, or another part of a split.
        for (var round = 0; round <= game.Replacements.Length; round++)
        {
            foreach (var (_, old, component, _) in game.Replacements)
            {
                // An earlier release does not say what it has. It has made the replacements whose components it has recorded.
                if (!builds.AnyHas(old.Number) && !_kept.Contains(old) && !_waiting.Contains(old) &&
                    (builds.AreOfOwnLevel || ofEarlierReleases.Contains(component.Number)))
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
