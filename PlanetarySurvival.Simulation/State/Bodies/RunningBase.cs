using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A base that sleeps until somebody wants to know how it is, or to change it. Times are counted in its ticks since 1970.</summary>
/// <param name="region">That it is in.</param>
/// <param name="members">How it is connected.</param>
/// <param name="structures">The same as they are written down.</param>
internal sealed class RunningBase(OwnedRegion region, BaseMember[] members, Lump[] structures)
{
    /// <summary>In one go it jumps over so many events at most. With a hundred machines that takes a third of a millisecond.</summary>
    public const int JumpsMax = 500;

    /// <summary>A miner brings out a voxel full in each cycle.</summary>
    private const uint UnitsMined = PlayerAction.UnitsPerSize;

    private const uint TicksPerStep = 100;

    private Base? _machines;
    private long _time;

    /// <summary>Whether anything happens in it by itself.</summary>
    public bool HasMachines { get; } = structures.Any(lump => lump.Structure!.BuiltAt > 0);

    /// <summary>Whether it is being brought up to the present, or is there.</summary>
    public bool IsAwake => _machines is not null;

    /// <summary>When it was written down.</summary>
    public long KeptAt { get; private set; } = structures.Max(lump => lump.Structure!.StateAt);

    public bool IsWithin(double metres, WorldPosition place) => structures.Any(lump => lump.Body.Place.DistanceMetres(place) < metres);

    /// <summary>Wakes it, and brings it nearer to the present, or all the way.</summary>
    public bool TryCatchUp(long now)
    {
        var jumps = JumpsMax;
        return TryCatchUp(now, ref jumps);
    }

    /// <summary>The same with what is left of the jumps that all bases have in a tick together: a town may wake at once.</summary>
    public bool TryCatchUp(long now, ref int jumps)
    {
        if (_machines is null)
        {
            _machines = new Base(GameContent.Standard, members.Select((member, row) => Machine(member, structures[row])));
            _time = Math.Max(KeptAt, now - Base.SleepTicksMax);
        }

        if (!HasMachines)
            _time = now;
        while (_time < now && jumps > 0)
        {
            var ticks = (uint)Math.Min(now - _time, TicksPerStep);
            jumps -= _machines.Advance(ticks);
            _time += ticks;
        }

        return _time >= now;
    }

    /// <summary>Puts units of an item into a structure, and returns how many found room.</summary>
    public uint Put(BodyId structure, Item item, uint units) => _machines!.Put(RowOf(structure), item, units);

    /// <summary>Takes units of an item out of a structure, and returns how many there were.</summary>
    public uint Take(BodyId structure, Item item, uint units) => _machines!.Take(RowOf(structure), item, units);

    /// <summary>Writes it down as it is now: into the region and its log.</summary>
    public void Keep()
    {
        KeptAt = _time;
        for (var row = 0; row < structures.Length; row++)
        {
            var (lump, structure) = (structures[row], structures[row].Structure!);
            var isMachine = structure.BuiltAt > 0;
            var now = structure with { State = _machines![row], StateAt = isMachine ? _time : 0 };
            if (now == structure)
                continue;

            structures[row] = lump with { Structure = now };
            region.Bodies.Change(structures[row]);
        }
    }

    /// <summary>A structure of it took a blow, or was mended: its machines go on as they were.</summary>
    public void Change(in Lump structure)
    {
        structures[RowOf(structure.Body.Id)] = structure;
        region.Bodies.Change(structure);
    }

    /// <summary>Forgets how it is. It is found out again from how it was when it was written down.</summary>
    public void Sleep() => _machines = null;

    private int RowOf(BodyId structure) => Array.FindIndex(structures, lump => lump.Body.Id == structure);

    private static Machine Machine(BaseMember member, in Lump lump)
    {
        var (kind, state, ground) = (GameContent.Standard.FindStructure(lump.Item.Number)!, lump.Structure!.State, new Inventory());
        if (kind.Machine?.Work == MachineWork.Mine)
            ground[state.Recipe % Inventory.MaterialCount] = UnitsMined;
        return new Machine(kind, state, member.Grid, member.From, member.To, ground);
    }
}
