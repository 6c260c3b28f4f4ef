using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>Builds structures. A structure belongs to the region that contains its centre, so its builder has to be in that region.</summary>
internal sealed class Construction(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, KnownStructures structures,
    MachineNetworks networks, Access access, OccupiedSpace space, Regrowth regrowth)
{
    /// <summary>Builds, or says why not: then nothing has changed.</summary>
    /// <param name="player">The builder, who reaches the place.</param>
    /// <param name="number">The type of structure.</param>
    /// <param name="place">Where it is to stand; it is set onto the ground or piece there.</param>
    /// <param name="clanOf">Asked if it is to stand on a clan's piece.</param>
    /// <param name="built">The structure. With <see cref="ActionRefusal.Elsewhere"/>, the one that another region would hold.</param>
    public ActionRefusal TryBuild(Player player, ulong number, WorldPosition place, Func<Player, BodyId?> clanOf, out EntityRecord built)
    {
        built = default;
        if (context.Content.FindStructure(number) is not { } kind)
            return ActionRefusal.Impossible;

        if (!player.Items.Covers(kind.Cost))
            return ActionRefusal.NotCarried;

        var refusal = TryPlace(player.Region, kind, player.Id, place, player.Yaw, MayUse, out built);
        if (refusal != ActionRefusal.None)
            return refusal;

        var left = player.Items;
        left.Remove(kind.Cost);
        player.Items = left;
        return ActionRefusal.None;

        bool? MayUse(Piece floor) => access.Allows(floor, player, clanOf);
    }

    /// <summary>The same for the game, without a cost and on anybody's floor. Plants give way to it.</summary>
    public ActionRefusal TryPlace(
        OwnedRegion region, StructureKind kind, PlayerId owner, WorldPosition place, ushort yaw, out EntityRecord built) =>
        TryPlace(region, kind, owner, place, yaw, mayUse: null, out built);

    // Structures that nobody owns leave half of the region's room to players.
    private ActionRefusal TryPlace(
        OwnedRegion region, StructureKind kind, PlayerId owner, WorldPosition place, ushort yaw, Func<Piece, bool?>? mayUse,
        out EntityRecord built)
    {
        built = default;
        if (BuildRules.Site(terrain.Field, solids, kind, default, place, yaw) is not { } site)
            return ActionRefusal.Unsupported;
        if (owner.IsNone && region.Entities.StructureCount >= RegionEntities.CountMax / 2)
            return ActionRefusal.Full;

        var body = site with { Id = region.NextBody() };
        built = EntityRecord.Built(kind, body, New(kind, owner, body));
        var refusal = BuildRules.Check(terrain.Field, body, solids);
        if (refusal == ActionRefusal.None)
            refusal = CheckSite(built, mayUse is null ? Occupants.All & ~Occupants.Plants : Occupants.All);
        if (refusal == ActionRefusal.None && mayUse is not null)
            refusal = FloorsOf(body).Select(floor => Access.Refusal(mayUse(floor))).FirstOrDefault(one => one != ActionRefusal.None);
        if (refusal == ActionRefusal.None && !region.Id.Contains(body.Place))
            refusal = ActionRefusal.Elsewhere;
        if (refusal == ActionRefusal.None && !region.Entities.IsWithinShare(built, context.Options))
            refusal = ActionRefusal.Full;
        if (refusal == ActionRefusal.None)
            refusal = Join(region, ref built);
        if (refusal == ActionRefusal.None && region.Entities.Add(built) != BodyRefusal.None)
            refusal = ActionRefusal.Full;
        if (refusal != ActionRefusal.None)
            return refusal;

        regions.WakeNear(body.Place, Structure.MetresMax);
        regrowth.Recheck(body.Place);
        return ActionRefusal.None;
    }

    private List<Piece> FloorsOf(BodyRecord structure) => solids.Scenery is { } scenery
        ? scenery.PiecesNear(DoubleVector.From(structure.Place), Piece.ReachMetres + Structure.MetresMax)
            .FindAll(piece => BuildRules.StandsOn(structure, piece, scenery))
        : [];

    /// <summary>A machine begins with its first recipe, a miner with the ground that it stands on.</summary>
    private Structure New(StructureKind kind, PlayerId owner, in BodyRecord body) => kind.Machine switch
    {
        null => new Structure(owner),
        { Work: MachineWork.Mine } => New(owner, (ushort)BuildRules.GroundUnder(terrain.Field, body)),
        var machine => New(owner, (ushort)(machine.Recipes.FirstOrDefault()?.Number ?? 0)),
    };

    private Structure New(PlayerId owner, ushort recipe) => new(owner, new MachineState(recipe, 0, default), context.MachineTime, context.MachineTime);

    /// <summary>Nothing may be in the way. Building inside a hollow structure, or one around another structure, needs access to that.</summary>
    private ActionRefusal CheckSite(in EntityRecord built, Occupants occupants)
    {
        if (space.IsTaken(SolidBox.Around(built.Body), occupants & ~Occupants.Structures))
            return ActionRefusal.Blocked;

        structures.Update();
        var refusal = ActionRefusal.None;
        foreach (var other in structures.Near(built.Body.Place, 3 * Structure.MetresMax).Select(known => known.Entity))
        {
            if (!BuildRules.Overlap(built.Body, other.Body))
                continue;
            if (other.KindIn(context.Content) is not { } kind || BuildRules.Overlap(KindOf(built), built.Body, kind, other.Body))
                return ActionRefusal.Blocked;
            if (refusal == ActionRefusal.None)
                refusal = Access.Refusal(access.Allows(other.Owner, built.Owner));
        }

        return refusal;
    }

    /// <summary>Checks the new structure's connections, and logs the parts that it joins at their present time, which becomes its own.</summary>
    private ActionRefusal Join(OwnedRegion region, ref EntityRecord built)
    {
        var (id, all, isUnknown) = (built.Body.Id, networks.Around(built), false);
        var members = NetworkOf(id, all, (index, player) =>
        {
            var allows = access.Allows(all[index].Owner, player);
            isUnknown |= allows is null;
            return allows == true;
        });
        if (members.Length > BaseLayout.StructuresMax)
            return ActionRefusal.Full;

        var connected = Conveyors(built, all, members).ToArray();
        if (Conveyors(built, all, NetworkOf(id, all, (_, _) => true)).ExceptBy(connected.Select(one => one.Id), one => one.Id).Any())
            return Access.Refusal(isUnknown ? null : false);
        if (connected.Any(one => one.From is MachineWork.Burn or MachineWork.Charge || one.To is MachineWork.Mine or MachineWork.Charge))
            return ActionRefusal.Impossible;

        RunningBase[] joined = [.. members.Select(member => networks.Of(region, all[member.Structure].Body.Id)).OfType<RunningBase>().Distinct()];
        if (!Array.TrueForAll(joined, networks.TryPrepare))
            return ActionRefusal.TooSoon;

        foreach (var part in joined)
            part.Keep();
        if (KindOf(built).Machine is not null && joined.Length > 0)
            built = built with { Structure = built.Structure! with { StateAt = joined.Min(part => part.Time) } };
        return ActionRefusal.None;
    }

    private StructureKind KindOf(in EntityRecord structure) => structure.KindIn(context.Content)!;

    private BaseMember[] NetworkOf(BodyId id, EntityRecord[] all, Func<int, PlayerId, bool> hasAccess) =>
        BaseLayout.Connect(all.Select(entity => (KindOf(entity), entity.Body, entity.Owner)), hasAccess)
            .First(members => members.Any(member => all[member.Structure].Body.Id == id));

    /// <summary>The builder's connected conveyors that the new structure is, or is an end of, and the work of the machines at their ends.</summary>
    private IEnumerable<(BodyId Id, MachineWork? From, MachineWork? To)> Conveyors(EntityRecord built, EntityRecord[] all, BaseMember[] members) =>
        from member in members
        where member.From != member.To
        let ends = new[] { member, members[member.From], members[member.To] }.Select(one => all[one.Structure]).ToArray()
        where ends[0].Owner == built.Owner && ends.Any(entity => entity.Body.Id == built.Body.Id)
        select (ends[0].Body.Id, KindOf(ends[1]).Machine?.Work, KindOf(ends[2]).Machine?.Work);
}
