using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.World.Automation;

/// <summary>
/// A discrete-event simulation of a base (a network of machines). Between events (a cycle ends, a battery becomes full or empty) no machine changes what it
/// does, so time advances from event to event. A base that was unattended for hours catches up to exactly the state that simulating every tick would give. The
/// outcome depends only on the machines' states, and machines that compete for goods, room or power take turns.
/// </summary>
public sealed partial class Base
{
    /// <summary>Base ticks per second.</summary>
    public const int TicksPerSecond = 10;

    /// <summary>The maximum number of ticks that an unattended base catches up on: one day. After that it is idle.</summary>
    public const uint SleepTicksMax = 24 * 60 * 60 * TicksPerSecond;

    private const long Never = long.MaxValue;

    private readonly GameContent _content;
    private readonly Machine[] _machines;
    private readonly MachineGoods[] _goods;

    // Conveyors that begin at a machine or lead to it: what they can do depends on its contents.
    private readonly int[][] _conveyors;
    private readonly uint[] _progress;
    private readonly bool[] _isReady;

    // Of conveyors and generators; see MachineState.Recipe.
    private readonly ushort[] _turns;

    // When the present cycle ends; never if the machine stands still. Each event looks through all of them, so they lie side by side.
    private readonly long[] _dueTicks;
    private readonly int[] _ended;
    private readonly Stock[] _carried;
    private long _tick;

    /// <summary>Resumes a base from its machines' saved states.</summary>
    /// <param name="content">The game content.</param>
    /// <param name="machines">The machines in service order, for example in build order. A machine's row is its index in this list.</param>
    public Base(GameContent content, IEnumerable<Machine> machines)
    {
        (_content, _machines) = (content, [.. machines]);
        _goods = [.. _machines.Select(machine => new MachineGoods(content, machine))];
        _conveyors = [.. _machines.Select((_, i) => RowsOf((machine, kind) => kind.Work == MachineWork.Carry && (machine.From == i || machine.To == i)))];
        _progress = [.. _machines.Select(machine => Math.Min(machine.State.Progress, ProgressMax(machine.Kind.Machine)))];
        _turns = [.. _machines.Select(machine => machine.State.Recipe)];
        _claims = new uint[_machines.Length];
        _isReady = new bool[_machines.Length];
        _dueTicks = new long[_machines.Length];
        _ended = new int[_machines.Length];
        _carried = new Stock[_machines.Length];
        _grids = FindGrids();

        Array.Fill(_dueTicks, Never);
        for (var i = 0; i < _machines.Length; i++)
            Look(i);
        SharePower();
    }

    /// <summary>The materials that miners have extracted since this object was created.</summary>
    public MaterialAmounts Mined => Sum(MachineWork.Mine);

    /// <summary>The materials that generators have burned since this object was created.</summary>
    public MaterialAmounts Burned => Sum(MachineWork.Burn);

    /// <summary>The state of the machine in a row.</summary>
    public MachineState this[int row] =>
        new(HasTurn(row) ? _turns[row] : _goods[row].Recipe, _progress[row], default) { Items = _goods[row].Contents };

    /// <summary>Whether the machine in a row is running.</summary>
    public bool IsWorking(int row) => _dueTicks[row] != Never;

    /// <summary>Advances the simulation. The result does not depend on how the time is split across calls.</summary>
    /// <returns>The number of jumps taken. Each ends at an event or at the end of the interval.</returns>
    public int Advance(uint ticks)
    {
        var (end, jumps) = (_tick + ticks, 0);
        for (; _tick < end; jumps++)
        {
            var ended = JumpToNextEvent(end);
            foreach (var row in ended)
                _dueTicks[row] = _tick + _machines[row].Kind.Machine!.Ticks;
            EndCycles(ended);
            SharePower();
        }

        for (var i = 0; i < _progress.Length; i++)
        {
            if (_dueTicks[i] != Never)
                _progress[i] = ProgressNow(i);
        }

        foreach (var grid in _grids)
            SettleBatteries(grid);
        return jumps;
    }

    /// <summary>Puts units of an item into the machine or storage in a row, and returns how many fit.</summary>
    public uint Put(int row, Item item, uint units) => PutAny(row, item, units);

    internal uint PutAny(int row, ItemId item, uint units)
    {
        units = Math.Min(units, _goods[row].Room(item));
        if (units == 0)
            return 0;

        _goods[row].Add(item, units);
        LookAround(row);
        SharePower();
        return units;
    }

    /// <summary>Takes units of an item out of the machine or storage in a row, and returns how many were taken.</summary>
    public uint Take(int row, Item item, uint units) => TakeAny(row, item, units);

    internal uint TakeAny(int row, ItemId item, uint units)
    {
        units = Math.Min(units, _goods[row].Contents[item]);
        if (units == 0)
            return 0;

        _goods[row].Remove(item, units);
        LookAround(row);
        SharePower();
        return units;
    }

    /// <summary>Returns what the conveyor in a row has delivered since the last call.</summary>
    public Stock TakeDelivered(int row)
    {
        var carried = _carried[row];
        _carried[row] = default;
        return carried;
    }

    /// <summary>Sets the contents of a row, even beyond its capacity, and its recipe or stored energy. A cycle that is under way keeps its progress.</summary>
    public void Replace(int row, in MachineState state)
    {
        var machine = _machines[row];
        if (machine.Kind.Machine?.Work == MachineWork.Make && state.Recipe != _goods[row].Recipe)
            _goods[row] = new MachineGoods(_content, machine with { State = state });
        _goods[row].Replace(state.Items);
        if (machine is { Kind.Machine.Work: MachineWork.Charge, Grid: { } grid })
        {
            _progress[row] = Math.Min(state.Progress, ProgressMax(machine.Kind.Machine));
            _grids[grid].IsStale = true;
        }

        if (machine.Kind.Machine?.Work == MachineWork.Burn)
            SetPowerTurn(row, state.Recipe);

        LookAround(row);
        SharePower();
    }

    /// <summary>Passes the time until something ends, and returns the machines whose cycle does.</summary>
    private Span<int> JumpToNextEvent(long end)
    {
        var (next, count) = (end, 0);
        foreach (var grid in _grids)
            next = Math.Min(next, grid.DueTick);
        for (var i = 0; i < _dueTicks.Length; i++)
        {
            if (_dueTicks[i] > next)
                continue;
            if (_dueTicks[i] < next)
                (next, count) = (_dueTicks[i], 0);
            _ended[count++] = i;
        }

        _tick = next;
        return _ended.AsSpan(0, count);
    }

    private void EndCycles(Span<int> rows)
    {
        var conveyors = 0;
        foreach (var row in rows)
        {
            var work = _machines[row].Kind.Machine!.Work;
            if (work == MachineWork.Carry)
            {
                rows[conveyors++] = row;
                continue;
            }

            if (work == MachineWork.Burn)
                SetPowerTurn(row, (ushort)(_turns[row] + 1));
            _goods[row].EndCycle();
            LookAround(row);
        }

        EndConveyorCycles(rows[..conveyors]);
    }

    private bool HasTurn(int row) => _machines[row].Kind.Machine?.Work is MachineWork.Carry or MachineWork.Burn;

    /// <summary>Something was put into a machine or taken out: it may have to begin or to stop, and so may the conveyors at it.</summary>
    private void LookAround(int row)
    {
        Look(row);
        foreach (var conveyor in _conveyors[row])
            Look(conveyor);
    }

    private void Look(int row)
    {
        var isReady = IsReady(row);
        if (isReady == _isReady[row])
            return;

        _isReady[row] = isReady;
        if (_machines[row].Kind.Machine!.Power == 0)
            SetWorking(row, isReady);
        else if (_machines[row].Grid is { } grid)
            _grids[grid].IsStale = true;
    }

    /// <summary>Whether a machine has something to do, be there power or not.</summary>
    private bool IsReady(int row) => _machines[row].Kind.Machine?.Work switch
    {
        null or MachineWork.Charge => false,
        MachineWork.Carry => CanCarry(_goods[_machines[row].From], _goods[_machines[row].To]),
        _ => _goods[row].SufficeForCycle(),
    };

    private static bool CanCarry(MachineGoods from, MachineGoods to)
    {
        foreach (var (item, _) in from.Contents)
        {
            if (from.Offers(item) && to.Room(item) > 0)
                return true;
        }

        return false;
    }

    /// <summary>Who stands still keeps its progress, and goes on from there.</summary>
    private void SetWorking(int row, bool isWorking)
    {
        if (isWorking == IsWorking(row))
            return;

        if (!isWorking)
            _progress[row] = ProgressNow(row);
        _dueTicks[row] = isWorking ? _tick + _machines[row].Kind.Machine!.Ticks - _progress[row] : Never;
    }

    private uint ProgressNow(int row) => (uint)(_machines[row].Kind.Machine!.Ticks - (_dueTicks[row] - _tick));

    private static uint ProgressMax(MachineKind? kind) => kind switch
    {
        null => 0,
        { Work: MachineWork.Charge } => kind.Holds,
        _ => kind.Ticks - 1,
    };

    private int[] RowsOf(Func<Machine, MachineKind, bool> condition) =>
        [.. Enumerable.Range(0, _machines.Length).Where(row => _machines[row].Kind.Machine is { } kind && condition(_machines[row], kind))];

    private MaterialAmounts Sum(MachineWork work)
    {
        var sum = new MaterialAmounts();
        foreach (var row in RowsOf((_, kind) => kind.Work == work))
        {
            var goods = _goods[row];
            var cycle = _content.MaterialsOf(work == MachineWork.Mine ? goods.Gives : goods.Takes);
            for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
                sum[i] += cycle[i] * goods.Cycles;
        }

        return sum;
    }
}
