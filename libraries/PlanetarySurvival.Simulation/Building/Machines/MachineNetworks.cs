using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Groups all known structures into machine networks, across regions, and gives each region its part of them. The connections follow from places and
/// permissions alone, so every server finds the same. After a change only the networks around it are laid out again.
/// </summary>
internal sealed class MachineNetworks(
    TickContext context, OwnedRegions regions, KnownStructures structures, Access access, EntityLists lists)
{
    /// <summary>After a failover, players and regions come first. Machines catch up.</summary>
    public const int BacklogDelayTicks = ProtocolLimits.TickRate / 2;

    /// <summary>Structures of the backlog that a tick lays out, besides those that they may connect to.</summary>
    private const int BacklogPerTick = 24;

    /// <summary>A network that is further behind waits until its surroundings are known: it would catch up without its neighbours' power and goods.</summary>
    private const long HeldLagMin = Base.TicksPerSecond;

    /// <summary>After so long, a network that waits can be used as it is. It catches up later.</summary>
    private const uint HeldTicksMax = 5 * ProtocolLimits.TickRate;

    private readonly Dictionary<BodyId, Network> _networkOf = [];

    // The structures that have no network yet, after a change of many at once.
    private readonly HashSet<KnownStructure> _backlog = [];
    private int _backlogTicks;

    // The structures whose owners' friend lists decide on a connection.
    private readonly Dictionary<BodyId, KnownStructure> _shared = [];

    // Those of them that a friend's machine is connected to.
    private readonly HashSet<BodyId> _granted = [];

    /// <summary>The parts with machines that this server's regions hold, as of the last <see cref="Update"/>.</summary>
    public HashSet<RunningBase> Parts { get; } = [];

    /// <summary>Whether a part has woken since the caller last reset this.</summary>
    public bool HasWoken { get; set; }

    /// <summary>No connection is longer: a pole's reach, or a conveyor with the largest structures at its ends.</summary>
    private long LinkMetresMax { get; } =
        GameContent.Standard.Structures.Concat(context.BuiltGame?.Content.Structures ?? []).Max(kind => Math.Max(kind.ReachMetres, 12)) + 1;

    /// <summary>The part that holds a structure of a region; null if the region may not change it. One that stands alone is a network too.</summary>
    public RunningBase? Of(OwnedRegion region, BodyId structure)
    {
        Update();
        if (structures.All.GetValueOrDefault(structure) is not { Kind: not null } known || known.Holder != region)
            return null;
        if (_backlog.Contains(known))
            LayOut([known]);

        return Array.Find(_networkOf[structure].Parts, part => part.Region == region);
    }

    /// <summary>Keeps the friend lists polled that a connection rests on, or that could give an awake part a new one.</summary>
    public void WantFriendLists(List<(RunningBase Part, bool IsNear)> awake)
    {
        foreach (var shared in _shared.Values)
        {
            var isWanted = _granted.Contains(shared.Id);
            for (var i = 0; i < awake.Count && !isWanted; i++)
                isWanted = MayReach(awake[i].Part, shared);

            if (isWanted)
                access.Want(shared.Owner);
        }
    }

    public void Wake(RunningBase part)
    {
        HasWoken |= !part.IsAwake;
        part.Wake(context.MachineTime, context.Tick);
    }

    /// <summary>Wakes a part for an action, and brings it towards the present. True if it can be used.</summary>
    public bool TryPrepare(RunningBase part)
    {
        var jumps = RunningBase.JumpsMax;
        Wake(part);
        return Waits(part) ? context.Tick - part.WokenTick >= HeldTicksMax : part.IsLinked || part.TryAdvance(context.MachineTime, ref jumps);
    }

    /// <summary>Whether a part that is awake must not catch up yet. It asks for the regions that it waits for.</summary>
    public bool Waits(RunningBase part) => part.HasMachines && context.MachineTime - part.Time > HeldLagMin && !AreSurroundingsKnown(part);

    /// <summary>The structures that a new one could connect to, directly or through others, and the new one itself; in service order.</summary>
    public EntityRecord[] Around(in EntityRecord structure)
    {
        Update();
        var planned = new KnownStructure(structure, holder: null, context.Content);
        LayOut(AreaOf(planned).FindAll(_backlog.Contains));
        return [.. InServiceOrder([.. Affected([planned], out _), planned]).Select(known => known.Entity)];
    }

    /// <summary>Follows the structures and permissions that have changed.</summary>
    public void Update()
    {
        structures.Update();
        if (access.Changed.Count > 0)
            structures.Changed.AddRange(_shared.Values.Where(shared => access.Changed.Contains(shared.Owner)));
        access.Changed.Clear();
        if (structures.Changed.Count > 0)
            FollowChanges();
    }

    /// <summary>Once a tick.</summary>
    public void Step()
    {
        Update();
        _backlogTicks = _backlog.Count == 0 ? 0 : _backlogTicks + 1;
        if (_backlogTicks > BacklogDelayTicks)
            LayOut([.. _backlog.Take(BacklogPerTick)]);
    }

    // Whether a connection is possible, whoever owns them.
    private static bool MayConnect(KnownStructure one, KnownStructure other) =>
        one.Kind is { } kind && other.Kind is { } otherKind && (kind.Machine?.Work == MachineWork.Carry ||
        (otherKind is not { Machine: null, ReachMetres: 0 } && kind.ReachMetres > 0));

    private void FollowChanges()
    {
        _backlog.RemoveWhere(known => structures.All.GetValueOrDefault(known.Id) != known);
        foreach (var gone in structures.Changed.Where(known => !structures.All.ContainsKey(known.Id)))
            _shared.Remove(gone.Id);

        _granted.ExceptWith(structures.Changed.Select(known => known.Id));

        if (structures.Changed.Count > KnownStructures.ChangesMax)
            Postpone(structures.Changed);
        else
            LayOut([.. structures.Changed]);
        structures.Changed.Clear();
    }

    private void Postpone(List<KnownStructure> changes)
    {
        _backlog.EnsureCapacity(changes.Count);
        foreach (var change in changes)
        {
            if (_networkOf.TryGetValue(change.Id, out var network))
                Remove(network);

            foreach (var former in network is null ? new ReadOnlySpan<KnownStructure>(in change) : network.Structures)
            {
                if (structures.All.GetValueOrDefault(former.Id) is { Kind: not null } known)
                    _backlog.Add(known);
            }
        }
    }

    // No network is laid out in part: all of the backlog that the changes may connect to becomes a change too.
    private void TakeFromBacklog(List<KnownStructure> changes)
    {
        _backlog.ExceptWith(changes);
        for (var i = 0; i < changes.Count && _backlog.Count > 0; i++)
        {
            foreach (var other in structures.Near(changes[i].Place, LinkMetresMax))
            {
                if ((MayConnect(changes[i], other) || MayConnect(other, changes[i])) && _backlog.Remove(other))
                    changes.Add(other);
            }
        }
    }

    private void LayOut(List<KnownStructure> changes)
    {
        TakeFromBacklog(changes);
        var all = InServiceOrder(Affected(changes, out var stale));

        var added = new List<Network>();
        foreach (var members in BaseLayout.Connect(all.Select(known => (known.Kind!, known.Entity.Body, known.Owner)),
            (index, player) => HasAccess(all[index], player)))
        {
            var network = new Network(
                [.. members.Select(member => all[member.Structure])], [.. members.Select(member => member with { Structure = 0 })]);
            if (_networkOf.GetValueOrDefault(network.Structures[0].Id) is { } same && same.IsLike(network))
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
    private List<KnownStructure> Affected(List<KnownStructure> changes, out HashSet<Network> networks)
    {
        var near = changes.SelectMany(AreaOf).Where(known => !_backlog.Contains(known)).ToHashSet();
        var ids = near.Concat(changes).Select(known => known.Id);
        networks = [.. ids.Select(id => _networkOf.GetValueOrDefault(id)).OfType<Network>()];
        var members = networks.SelectMany(network => network.Structures).Select(former => structures.All.GetValueOrDefault(former.Id));
        return [.. near.Union(members.OfType<KnownStructure>()).Where(known => known.Kind is not null)];
    }

    private List<KnownStructure> AreaOf(KnownStructure change) =>
        structures.Near(change.Place, LinkMetresMax * (change.Kind?.ReachMetres > 0 ? 2 : 1));

    private bool HasAccess(KnownStructure structure, PlayerId player)
    {
        _shared[structure.Id] = structure;
        if (access.Allows(structure.Owner, player) != true)
            return false;

        _granted.Add(structure.Id);
        return true;
    }

    private void Remove(Network network)
    {
        foreach (var part in network.Parts)
        {
            part.Sleep();
            Parts.Remove(part);
        }

        foreach (var id in network.Structures.Select(known => known.Id))
        {
            _networkOf.Remove(id);
            lists.SendAlways(id, isSent: false);
        }
    }

    private void Add(Network network)
    {
        network.Divide(structures);
        Parts.UnionWith(network.Parts.Where(part => part.HasMachines));
        foreach (var known in network.Structures)
        {
            _networkOf.Add(known.Id, network);
            if (known.Holder is not null && network.Parts[0].IsLinked)
                lists.SendAlways(known.Id, isSent: true);
        }
    }

    private bool MayReach(RunningBase part, KnownStructure other) =>
        other.Place.DistanceMetres(part.Centre) < part.RadiusMetres + LinkMetresMax;

    private bool AreSurroundingsKnown(RunningBase part)
    {
        if (!AreNeighboursKnown(part))
            return false;

        foreach (var entity in _backlog.Count > 0 ? part.Structures : [])
        {
            if (structures.Near(entity.Body.Place, LinkMetresMax).Exists(_backlog.Contains))
                return false;
        }

        foreach (var shared in _shared.Values)
        {
            if (MayReach(part, shared) && access.Want(shared.Owner).Friends is null && part.IsWithin(LinkMetresMax, shared.Place))
                return false;
        }

        return true;
    }

    private bool AreNeighboursKnown(RunningBase part)
    {
        var reach = LinkMetresMax * WorldPosition.UnitsPerMetre;
        var areKnown = true;
        foreach (ref readonly var entity in part.Structures)
        {
            for (var i = 0; i < 8; i++)
            {
                // A region beyond the border zone may be no neighbour, and then sends no list.
                var corner = entity.Body.Place.Offset((i & 1) * 2 * reach - reach, (i & 2) * reach - reach, (i & 4) * reach / 2 - reach);
                if (part.Region.Id.DistanceMetres(corner) is 0 or > RegionId.BorderZoneMetres || structures.IsKnown(corner, part.Region))
                    continue;

                regions.Destinations.Want(corner, part.Region);
                areKnown = false;
            }
        }

        return areKnown;
    }

    private static KnownStructure[] InServiceOrder(List<KnownStructure> structures) =>
        [.. structures.OrderBy(known => known.Entity.Structure!.BuiltAt).ThenBy(known => known.Id.Value)];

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
                Structures[0].Content, region, _members, [.. Structures.Select(one => known.Current(one.Id)!.Value)],
                [.. Structures.Select(one => one.Holder == region)])),
        ];
    }
}
