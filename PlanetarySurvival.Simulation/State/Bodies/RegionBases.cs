using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// The bases of a region. Its log has each as it was when somebody last changed it, and when that was; what its machines did since follows from it. So all this
/// can be dropped at any moment, and whoever has the region next finds the same.
/// </summary>
internal sealed class RegionBases(OwnedRegion region)
{
    private readonly Dictionary<BodyId, RunningBase> _ofStructure = [];
    private List<RunningBase>? _all;

    /// <summary>All of them; who stands alone is one, too.</summary>
    public IReadOnlyList<RunningBase> All => _all ??= Find();

    /// <summary>The base that a structure of the region belongs to.</summary>
    public RunningBase Of(BodyId structure) => All.Count > 0 ? _ofStructure[structure] : throw new InvalidOperationException($"{region.Id} has no structures.");

    /// <summary>Structures came or went, or changed what they do: who is connected with whom is found anew.</summary>
    public void Forget() => _all = null;

    /// <summary>
    /// Makes room for a structure in the base that it will belong to, which may be several until now. They are brought up to the present, since all of a base
    /// is written down at one time.
    /// </summary>
    /// <returns>Why it cannot be built yet, if so.</returns>
    public ActionRefusal Join(in Lump structure, long now)
    {
        var (id, all) = (structure.Body.Id, Structures(structure));
        var members = Connect(all).First(members => members.Any(member => all[member.Structure].Body.Id == id));
        if (members.Length > BaseLayout.StructuresMax)
            return ActionRefusal.Full;

        RunningBase[] joined = [.. members.Select(member => all[member.Structure].Body.Id).Where(other => other != id).Select(Of).Distinct()];
        foreach (var one in joined)
        {
            if (!one.TryCatchUp(now))
                return ActionRefusal.TooSoon;
        }

        foreach (var one in joined)
            one.Keep();
        return ActionRefusal.None;
    }

    private List<RunningBase> Find()
    {
        _ofStructure.Clear();
        var (all, bases) = (Structures(), new List<RunningBase>());
        foreach (var members in Connect(all))
        {
            var found = new RunningBase(region, members, [.. members.Select(member => all[member.Structure])]);
            bases.Add(found);
            foreach (var member in members)
                _ofStructure.Add(all[member.Structure].Body.Id, found);
        }

        return bases;
    }

    /// <summary>In the order in which they are served: the same on every server.</summary>
    private List<Lump> Structures(params ReadOnlySpan<Lump> more)
    {
        var structures = new List<Lump>();
        for (var row = region.Bodies.FreeCount; row < region.Bodies.Count; row++)
        {
            if (region.Bodies[row] is { Structure: not null } lump)
                structures.Add(lump);
        }

        structures.AddRange(more);
        return [.. structures.OrderBy(lump => lump.Structure!.BuiltAt).ThenBy(lump => lump.Body.Id)];
    }

    private IReadOnlyList<BaseMember[]> Connect(List<Lump> structures) => BaseLayout.Connect(structures.Select(lump =>
        (GameContent.Standard.FindStructure(lump.Item.Number)!, lump.Body, region.Id.PartAt(lump.Body.Place, RegionId.LevelMax))));
}
