using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// One region's part of a machine network. The log has its structures as they were at one time; what the machines did since follows from that. So it sleeps
/// until somebody needs its state, and can be discarded at any moment. Times are in ticks of a <see cref="Base"/> since 1970.
/// </summary>
/// <remarks>
/// The structures of other regions are simulated too, from copies, so that they supply and use power and have room or none. Nothing of them is written.
/// A conveyor runs in the part that has its source.
/// </remarks>
/// <param name="content">Defines all its structures.</param>
/// <param name="region">The region.</param>
/// <param name="members">How the network is connected.</param>
/// <param name="structures">The network's structures as they are logged, or copied.</param>
/// <param name="isOwn">Which of them the region holds.</param>
internal sealed class RunningBase(GameContent content, OwnedRegion region, BaseMember[] members, EntityRecord[] structures, bool[] isOwn)
{
    /// <summary>In one go it jumps over so many events at most. With a hundred machines that takes a third of a millisecond.</summary>
    public const int JumpsMax = 500;

    /// <summary>A miner brings out a voxel full in each cycle.</summary>
    private const uint UnitsMined = PlayerAction.UnitsPerSize;

    private const uint TicksPerStep = 100;

    /// <summary>Machines wait for a clock that is behind by less, so that its correction does not make them work twice.</summary>
    private const long AheadMax = 5 * 60 * Base.TicksPerSecond;

    private Base? _machines;

    public OwnedRegion Region => region;

    /// <summary>All structures of the network, by row.</summary>
    public ReadOnlySpan<EntityRecord> Structures => structures;

    /// <summary>Of a sphere around the centres of its structures.</summary>
    public WorldPosition Centre { get; } = structures[0].Body.Place;

    /// <inheritdoc cref="Centre"/>
    public double RadiusMetres { get; } = RadiusOf(structures);

    /// <summary>Whether anything happens in it by itself.</summary>
    public bool HasMachines { get; } = structures.Any(entity => entity.Structure!.BuiltAt > 0);

    /// <summary>Whether the network reaches into another region.</summary>
    public bool IsLinked { get; } = isOwn.Contains(false);

    /// <summary>The conveyors from a structure of this region to one of another, each with the rows of both.</summary>
    public (int Row, int From, int To)[] Exports { get; } =
        [.. members.Select((member, row) => (row, member.From, member.To)).Where(conveyor => isOwn[conveyor.From] && !isOwn[conveyor.To])];

    /// <summary>Whether the network is being brought up to the present, or is there.</summary>
    public bool IsAwake => _machines is not null;

    /// <summary>When the network was logged. Storages have no time, so a part without machines takes that of the others.</summary>
    public long KeptAt { get; private set; } =
        structures.Where((_, row) => isOwn[row]).Max(entity => entity.Structure!.StateAt) is > 0 and var own
            ? own
            : structures.Max(entity => entity.Structure!.StateAt);

    /// <summary>How far the network has been simulated, while it is awake.</summary>
    public long Time { get; private set; }

    /// <summary>The server's tick in which it woke.</summary>
    public uint WokenTick { get; private set; }

    /// <summary>The server's tick in which something last changed in a linked network.</summary>
    public uint ActiveTick { get; set; }

    public bool IsOwn(int row) => isOwn[row];

    public bool IsWithin(double metres, WorldPosition place)
    {
        foreach (ref readonly var entity in structures.AsSpan())
        {
            if (entity.Body.Place.DistanceMetres(place) < metres)
                return true;
        }

        return false;
    }

    private static double RadiusOf(EntityRecord[] all) => all.Max(entity => entity.Body.Place.DistanceMetres(all[0].Body.Place));

    /// <summary>Goes on from the logged state, but from no more than a day ago.</summary>
    public void Wake(long now, uint tick)
    {
        // The clock was set back. The machines go on from now, instead of standing still until that date comes again.
        if (Math.Max(KeptAt, IsAwake ? Time : 0) > now + AheadMax)
            KeptAt = Time = now;
        if (_machines is not null)
            return;

        _machines = new Base(content, members.Select(Machine));
        Time = Math.Max(KeptAt, now - Base.SleepTicksMax);
        WokenTick = ActiveTick = tick;
    }

    /// <summary>Simulates it up to a time, with what is left of the jumps that all networks share in a tick. False if they did not suffice.</summary>
    public bool TryAdvance(long until, ref int jumps)
    {
        if (!HasMachines)
            Time = until;
        while (Time < until && jumps > 0)
        {
            var ticks = (uint)Math.Min(until - Time, TicksPerStep);
            jumps -= _machines!.Advance(ticks);
            Time += ticks;
        }

        return Time >= until;
    }

    /// <summary>Gives up the time that it is behind, because nothing would happen in it.</summary>
    public void SkipTo(long now) => Time = Math.Max(Time, now);

    public Stock ItemsOf(BodyId structure) => _machines![RowOf(structure)].Items;

    /// <summary>Puts units of an item into a structure, and returns how many found room.</summary>
    public uint Put(BodyId structure, ItemId item, uint units) => _machines!.PutAny(RowOf(structure), item, units);

    /// <summary>Puts units of an item into a structure, whether it has room or not.</summary>
    public void Force(BodyId structure, ItemId item, uint units)
    {
        var row = RowOf(structure);
        var contents = _machines![row].Items;
        contents[item] += units;
        _machines.Replace(row, _machines[row] with { Items = contents });
    }

    /// <summary>Takes units of an item out of a structure, and returns how many there were.</summary>
    public uint Take(BodyId structure, ItemId item, uint units) => _machines!.TakeAny(RowOf(structure), item, units);

    /// <summary>What one of the <see cref="Exports"/> has taken from its source. The caller must place it before the next <see cref="Keep"/>.</summary>
    public Stock TakeExported(int row) => _machines!.TakeDelivered(row);

    /// <summary>Resets another region's structure to its newest copy. True if that differs from the last one.</summary>
    public bool Follow(int row, in EntityRecord copy)
    {
        var differs = structures[row].Structure!.State != copy.Structure!.State;
        structures[row] = copy;
        _machines!.Replace(row, copy.Structure.State);
        return differs;
    }

    /// <summary>How the region's structures differ from their logged state.</summary>
    public (bool InContents, bool InProgress) Differences()
    {
        var (inContents, inProgress) = (false, false);
        for (var row = 0; row < structures.Length; row++)
        {
            var (now, logged) = (_machines![row], structures[row].Structure!.State);
            inContents |= isOwn[row] && now.Items != logged.Items;
            inProgress |= isOwn[row] && now.Progress != logged.Progress;
        }

        return (inContents, inProgress);
    }

    /// <summary>Writes its present state into the region and its log.</summary>
    public void Keep()
    {
        KeptAt = Time;
        for (var row = 0; row < structures.Length; row++)
        {
            if (!isOwn[row])
                continue;

            var structure = structures[row].Structure!;
            var now = structure with { State = _machines![row], StateAt = structure.BuiltAt > 0 ? Time : 0 };
            if (now != structure)
                Change(row, structures[row] with { Structure = now });
        }
    }

    /// <summary>Replaces and logs a structure. While the network is awake, only its damage may differ.</summary>
    public void Change(in EntityRecord structure) => Change(RowOf(structure.Body.Id), structure);

    /// <summary>Logs its state, if the region may still change, and discards the simulation.</summary>
    public void Sleep()
    {
        if (IsAwake && region.IsAuthoritative)
            Keep();
        _machines = null;
    }

    // The game may have changed the components since this copy was made.
    private void Change(int row, in EntityRecord structure)
    {
        structures[row] = structure;
        region.Entities.TryGet(structure.Body.Id, out var current);
        region.Entities.Change(current with { Units = structure.Units, Structure = structure.Structure });
    }

    private int RowOf(BodyId structure) => Array.FindIndex(structures, entity => entity.Body.Id == structure);

    private Machine Machine(BaseMember member, int row)
    {
        var (kind, state, ground) = (content.FindStructure(structures[row].Item.Number)!, structures[row].Structure!.State, new Inventory());
        if (kind.Machine?.Work == MachineWork.Mine)
            ground[state.Recipe % Item.MaterialsMax] = UnitsMined;
        return isOwn[member.From]
            ? new Machine(kind, state, member.Grid, member.From, member.To, ground)
            : new Machine(kind, state, member.Grid, row, row, ground);
    }
}

internal static class MachineClock
{
    extension(TickContext context)
    {
        /// <summary>The world's time, in ticks of a <see cref="Base"/> since 1970. Machines work by it on every server.</summary>
        public long MachineTime => context.Date.ToUnixTimeMilliseconds() * Base.TicksPerSecond / 1000;
    }
}
