using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Automation;

/// <summary>
/// Groups structures into bases (machine networks) and derives their connections from their positions alone, so players wire nothing. A machine draws power
/// from the nearest pole in range, and a conveyor connects the structures at its two ends. No connection crosses the boundary of a deepest-level region, so a
/// base is always in one region however regions are split.
/// </summary>
public static class BaseLayout
{
    /// <summary>The maximum number of structures in one base. It is limited because changing one structure saves all of them.</summary>
    public const int StructuresMax = 128;

    /// <summary>The maximum gap between the end of a conveyor and a structure that it connects to.</summary>
    public const double ConveyorGapMetres = 1;

    /// <summary>Groups structures into bases. An unconnected structure forms a base of its own.</summary>
    /// <param name="structures">
    /// The structures in service order, each with the deepest-level region that it belongs to; it may stand outside that region.
    /// </param>
    /// <returns>The members of each base, in service order.</returns>
    public static IReadOnlyList<BaseMember[]> Connect(IEnumerable<(StructureKind Kind, BodyRecord Body, RegionId Cell)> structures)
    {
        Site[] sites = [.. structures.Select(structure => new Site(structure.Kind, structure.Body, structure.Cell))];
        var (bases, grids) = (new Groups(sites.Length), new Groups(sites.Length));
        int[] poles = [.. Enumerable.Range(0, sites.Length).Where(i => sites[i].IsPole)];
        int[] served = [.. Enumerable.Range(0, sites.Length).Where(i => sites[i].IsServed)];
        for (var i = 0; i < poles.Length; i++)
        {
            for (var j = 0; j < i; j++)
            {
                if (sites[poles[j]].Reaches(sites[poles[i]]))
                    grids.Join(poles[j], poles[i]);
            }
        }

        var members = new BaseMember[sites.Length];
        for (var i = 0; i < sites.Length; i++)
        {
            members[i] = Connect(sites, i, poles, served);
            bases.Join(i, members[i].Grid ?? i);
            bases.Join(i, members[i].From);
            bases.Join(i, members[i].To);
            if (sites[i].IsPole)
                bases.Join(i, grids.Of(i));
        }

        return [.. members.GroupBy(member => bases.Of(member.Structure)).Select(members => Numbered([.. members], grids))];
    }

    /// <summary>Whom a structure is connected with, by their numbers among all; as its grid stands the pole that it has power from.</summary>
    private static BaseMember Connect(Site[] sites, int structure, int[] poles, int[] served)
    {
        var member = new BaseMember(structure, Grid: null, From: structure, To: structure);
        var site = sites[structure];
        if (site.Kind.Machine is not { } machine)
            return member;
        if (machine.Work != MachineWork.Carry)
        {
            var grid = Nearest(sites, poles, pole => pole.Reaches(site) ? (pole.Centre - site.Centre).LengthSquared : double.NaN, double.MaxValue);
            return member with { Grid = grid };
        }

        var (from, to) = (At(site.End(-1)), At(site.End(1)));
        return from is { } first && to is { } last && first != last ? member with { From = first, To = last } : member;

        int? At(DoubleVector end) =>
            Nearest(sites, served, other => other.Cell == site.Cell && other.MayTouch(end) ? other.GapTo(end) : double.NaN, ConveyorGapMetres);
    }

    private static int? Nearest(Site[] sites, int[] among, Func<Site, double> distance, double most)
    {
        var nearest = default(int?);
        foreach (var i in among)
        {
            if (distance(sites[i]) is var metres && (nearest is null ? metres <= most : metres < most))
                (nearest, most) = (i, metres);
        }

        return nearest;
    }

    /// <summary>The same by rows of the base, and by grids from 0.</summary>
    private static BaseMember[] Numbered(BaseMember[] members, Groups grids)
    {
        int[] own = [.. members.Select(member => member.Structure)];
        int[] ofBase = [.. members.Select(member => member.Grid).OfType<int>().Select(grids.Of).Distinct()];
        return [.. members.Select(member => member with
        {
            Grid = member.Grid is { } pole ? Array.IndexOf(ofBase, grids.Of(pole)) : null,
            From = Array.IndexOf(own, member.From),
            To = Array.IndexOf(own, member.To),
        })];
    }

    /// <summary>A structure where it stands.</summary>
    private sealed class Site(StructureKind kind, BodyRecord body, RegionId cell)
    {
        private readonly BodyAxes _axes = new BodyRotation(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W).ToAxes();

        public StructureKind Kind { get; } = kind;

        public DoubleVector Centre { get; } = new(body.X, body.Y, body.Z);

        public RegionId Cell { get; } = cell;

        public bool IsPole => Kind.ReachMetres > 0;

        /// <summary>Whether conveyors begin and end there.</summary>
        public bool IsServed => !IsPole && Kind.Machine?.Work != MachineWork.Carry;

        /// <summary>Whether it is a pole that connects the other one.</summary>
        public bool Reaches(Site other) => IsPole && Cell == other.Cell && (other.Centre - Centre).LengthSquared <= Kind.ReachMetres * Kind.ReachMetres;

        /// <summary>The middle of its face on a side: 1 for the back, -1 for the front.</summary>
        public DoubleVector End(int side) => Centre + _axes.Z.ToDouble() * (side * Kind.Shape.HalfZ);

        /// <summary>Whether a conveyor could end there: a first look, since a region may have a thousand structures.</summary>
        public bool MayTouch(DoubleVector point)
        {
            var most = Kind.Shape.ReachMetres + ConveyorGapMetres;
            return (point - Centre).LengthSquared <= most * most;
        }

        /// <summary>Metres to a point; 0 inside.</summary>
        public double GapTo(DoubleVector point) => BuildRules.Gap(body, point);
    }

    /// <summary>Things that belong together, directly or through others.</summary>
    private sealed class Groups(int count)
    {
        private readonly int[] _next = [.. Enumerable.Range(0, count)];

        /// <summary>The first of a thing's group.</summary>
        public int Of(int thing)
        {
            while (_next[thing] != thing)
                thing = _next[thing] = _next[_next[thing]];
            return thing;
        }

        public void Join(int a, int b)
        {
            (a, b) = (Of(a), Of(b));
            _next[Math.Max(a, b)] = Math.Min(a, b);
        }
    }
}
