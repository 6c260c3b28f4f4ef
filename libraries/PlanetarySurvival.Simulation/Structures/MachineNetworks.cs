using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>
/// Groups all known structures into machine networks, across regions, and gives each region its part of them. The connections follow from places and
/// permissions alone, so every server finds the same. After a change only the networks around it are laid out again.
/// </summary>
internal sealed class MachineNetworks(ServerWorld world, KnownStructures structures, Access access)
{
    /// <summary>After more changes than this at once, everything is laid out again.</summary>
    private const int ChangesMax = 32;

    /// <summary>A network that is further behind waits until its surroundings are known: it would catch up without its neighbours' power and goods.</summary>
    private const long HeldLagMin = Base.TicksPerSecond;

    private const uint HeldTicksMax = 5 * ProtocolLimits.TickRate;

    private readonly Dictionary<BodyId, Network> _networkOf = [];

    // The structures whose owners' friend lists decide on a connection.
    private readonly Dictionary<BodyId, KnownStructure> _shared = [];

    /// <summary>The parts with machines that this server's regions hold, as of the last <see cref="Update"/>.</summary>
    public HashSet<RunningBase> Parts { get; } = [];

    /// <summary>No connection is longer: a pole's reach, or a conveyor with the largest structures at its ends.</summary>
    private long LinkMetresMax { get; } =
        GameContent.Standard.Structures.Concat(world.BuiltGame?.Content.Structures ?? []).Max(kind => Math.Max(kind.ReachMetres, 12)) + 1;

    /// <summary>The part that holds a structure of a region; null if the region may not change it. One that stands alone is a network too.</summary>
    public RunningBase? Of(OwnedRegion region, BodyId structure)
    {
        Update();
        return structures.All.GetValueOrDefault(structure) is { Kind: not null } known && known.Holder == region
            ? Array.Find(_networkOf[structure].Parts, part => part.Region == region)
            : null;
    }

    /// <summary>Keeps the friend lists polled that connections depend on.</summary>
    public void WantFriendLists()
    {
        foreach (var shared in _shared.Values)
            access.Want(shared.Entity.Owner);
    }

    /// <inheritdoc cref="TryPrepare(RunningBase, ref int)"/>
    public bool TryPrepare(RunningBase part)
    {
        var jumps = RunningBase.JumpsMax;
        return TryPrepare(part, ref jumps);
    }

    /// <summary>Wakes a part and brings it towards the present. True if it can be used. A linked part is left to <c>BorderLinks</c>.</summary>
    public bool TryPrepare(RunningBase part, ref int jumps)
    {
        part.Wake(world.Time, world.Tick);
        if (part.HasMachines && world.Time - part.Time > HeldLagMin && world.Tick - part.WokenTick < HeldTicksMax && !AreSurroundingsKnown(part))
            return false;

        return part.IsLinked || part.TryAdvance(world.Time, ref jumps);
    }

    /// <summary>The structures that a new one could connect to, directly or through others, and the new one itself; in service order.</summary>
    public EntityRecord[] Around(in EntityRecord structure)
    {
        Update();
        return InServiceOrder(Affected([structure], out _).Select(known => known.Entity).Append(structure));
    }

    /// <summary>Follows the structures and permissions that have changed.</summary>
    public void Update()
    {
        structures.Update();
        if (access.Changed.Count > 0)
            structures.Changed.AddRange(_shared.Values.Select(shared => shared.Entity).Where(entity => access.Changed.Contains(entity.Owner)));
        access.Changed.Clear();
        if (structures.Changed.Count > 0)
            LayOut();
    }

    private void LayOut()
    {
        var all = InServiceOrder(Affected(structures.Changed, out var stale).Select(known => known.Entity));
        foreach (var gone in structures.Changed.Where(entity => !structures.All.ContainsKey(entity.Body.Id)))
            _shared.Remove(gone.Body.Id);
        structures.Changed.Clear();

        var added = new List<Network>();
        foreach (var members in BaseLayout.Connect(all.Select(entity => (entity.KindIn(world.Content)!, entity.Body, entity.Owner)),
            (index, player) => HasAccess(all[index], player)))
        {
            var network = new Network(
                [.. members.Select(member => structures.All[all[member.Structure].Body.Id])], [.. members.Select(member => member with { Structure = 0 })]);
            if (_networkOf.GetValueOrDefault(network.Structures[0].Entity.Body.Id) is { } same && same.IsLike(network))
                stale.Remove(same);
            else
                added.Add(network);
        }

        // What the former networks did is logged before the new ones read it.
        foreach (var network in stale)
            Remove(network);
        foreach (var network in added)
            Add(network);
    }

    // The structures whose connections a change can affect, those that they may choose instead, and all that any of these are connected to. Only a pole
    // affects structures at the full length of a connection.
    private List<KnownStructure> Affected(List<EntityRecord> changes, out HashSet<Network> networks)
    {
        (WorldPosition Place, long Metres)[] areas =
            [.. changes.Select(entity => (entity.Body.Place,
            LinkMetresMax * (entity.KindIn(world.Content)?.ReachMetres > 0 ? 2 : 1)))];
        var near = structures.All.Values
            .Where(known => areas.Length > ChangesMax || Array.Exists(areas, area => area.Place.DistanceMetres(known.Place) < area.Metres)).ToList();
        var ids = near.Select(known => known.Entity).Concat(changes).Select(entity => entity.Body.Id);
        networks = [.. ids.Select(id => _networkOf.GetValueOrDefault(id)).OfType<Network>()];
        var members = networks.SelectMany(network => network.Structures).Select(former => structures.All.GetValueOrDefault(former.Entity.Body.Id));
        return [.. near.Union(members.OfType<KnownStructure>()).Where(known => known.Kind is not null)];
    }

    private bool HasAccess(in EntityRecord structure, PlayerId player)
    {
        _shared[structure.Body.Id] = structures.All[structure.Body.Id];
        return access.Allows(structure.Owner, player) == true;
    }

    private void Remove(Network network)
    {
        foreach (var part in network.Parts)
        {
            part.Sleep();
            Parts.Remove(part);
        }

        foreach (var id in network.Structures.Select(known => known.Entity.Body.Id))
        {
            _networkOf.Remove(id);
            world.LinkedStructures.Remove(id);
        }
    }

    private void Add(Network network)
    {
        network.Divide(structures);
        Parts.UnionWith(network.Parts.Where(part => part.HasMachines));
        foreach (var known in network.Structures)
        {
            _networkOf.Add(known.Entity.Body.Id, network);
            if (known.Holder is not null && network.Parts[0].IsLinked)
                world.LinkedStructures.Add(known.Entity.Body.Id);
        }
    }

    private bool AreSurroundingsKnown(RunningBase part)
    {
        var reach = LinkMetresMax * WorldPosition.UnitsPerMetre;
        foreach (var entity in part.Structures)
        {
            for (var i = 0; i < 8; i++)
            {
                if (!structures.IsKnown(entity.Body.Place.Offset((i & 1) * 2 * reach - reach, (i & 2) * reach - reach, (i & 4) * reach / 2 - reach)))
                    return false;
            }
        }

        foreach (var shared in _shared.Values)
        {
            if (access.Want(shared.Entity.Owner).Friends is null && part.IsWithin(LinkMetresMax, shared.Place))
                return false;
        }

        return true;
    }

    private static EntityRecord[] InServiceOrder(IEnumerable<EntityRecord> structures) =>
        [.. structures.OrderBy(entity => entity.Structure!.BuiltAt).ThenBy(entity => entity.Body.Id)];

    private sealed class Network(KnownStructure[] structures, BaseMember[] members)
    {
        private readonly BaseMember[] _members = members;

        public KnownStructure[] Structures { get; } = structures;

        public RunningBase[] Parts { get; private set; } = [];

        // A structure that changed its holder is another object.
        public bool IsLike(Network other) => Structures.SequenceEqual(other.Structures) && _members.SequenceEqual(other._members);

        public void Divide(KnownStructures known) => Parts =
        [
            .. Structures.Select(one => one.Holder).OfType<OwnedRegion>().Distinct().Select(region => new RunningBase(
                Structures[0].Content, region, _members, [.. Structures.Select(one => known.Current(one.Entity.Body.Id)!.Value)],
                [.. Structures.Select(one => one.Holder == region)])),
        ];
    }
}
