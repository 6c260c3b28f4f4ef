using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Automation;

/// <content>
/// Power distribution. If generators and batteries together cannot supply every machine that has work, machines run as far as the
/// generators' output allows, and batteries are not charged. The machine that is served first changes with each cycle of a generator.
/// Charging batteries from the remainder would power the grid for one tick and drain them again, repeatedly, making every tick an event.
/// </content>
public sealed partial class Base
{
    private readonly PowerGrid[] _grids;

    private PowerGrid[] FindGrids() =>
        [.. Enumerable.Range(0, (_machines.Max(machine => machine.Grid) ?? -1) + 1).Select(grid => new PowerGrid(
            RowsOf((machine, kind) => machine.Grid == grid && kind.Work == MachineWork.Burn),
            RowsOf((machine, kind) => machine.Grid == grid && kind.Work is MachineWork.Mine or MachineWork.Make),
            RowsOf((machine, kind) => machine.Grid == grid && kind.Work == MachineWork.Charge)))];

    /// <summary>Decides anew who works, in each grid in which something changed.</summary>
    private void SharePower()
    {
        foreach (var grid in _grids)
        {
            if (grid.IsStale || grid.DueTick <= _tick)
                SharePower(grid);
        }
    }

    private void SharePower(PowerGrid grid)
    {
        SettleBatteries(grid);
        var (needed, made, energy, room) = (0L, 0L, 0L, 0L);
        foreach (var row in grid.Users)
            needed += _isReady[row] ? Power(row) : 0;
        foreach (var row in grid.Batteries)
        {
            energy += _progress[row];
            room += _machines[row].Kind.Machine!.Holds - _progress[row];
        }

        // Nobody burns fuel for nothing.
        foreach (var row in grid.Generators)
        {
            SetWorking(row, _isReady[row] && (made < needed || room > 0));
            made += IsWorking(row) ? Power(row) : 0;
        }

        var balance = made - needed;
        var isEnough = balance + energy >= 0;
        var left = isEnough ? needed : made;
        var first = isEnough ? 0 : FirstUser(grid);
        for (var i = 0; i < grid.Users.Length; i++)
        {
            var row = grid.Users[(first + i) % grid.Users.Length];
            SetWorking(row, _isReady[row] && Power(row) <= left);
            left -= IsWorking(row) ? Power(row) : 0;
        }

        grid.IsStale = false;
        grid.Balance = !isEnough || (balance > 0 && room == 0) ? 0 : balance;
        grid.DueTick = grid.Balance switch
        {
            0 => Never,
            > 0 => _tick + (room + balance - 1) / balance,
            < 0 => _tick + energy / -balance,
        };
    }

    /// <summary>The index of the user whose turn it is, among those that have work. The first working generator counts the turns.</summary>
    private int FirstUser(PowerGrid grid)
    {
        var ready = 0;
        foreach (var row in grid.Users)
            ready += _isReady[row] ? 1 : 0;

        var turn = 0;
        for (var i = grid.Generators.Length - 1; i >= 0; i--)
            turn = IsWorking(grid.Generators[i]) ? _turns[grid.Generators[i]] % ready : turn;

        var first = 0;
        while (!_isReady[grid.Users[first]] || turn-- > 0)
            first++;
        return first;
    }

    private void SetPowerTurn(int generator, ushort turn)
    {
        if (_turns[generator] != turn && _machines[generator].Grid is { } grid)
            _grids[grid].IsStale = true;
        _turns[generator] = turn;
    }

    /// <summary>The first battery is filled first, and emptied first.</summary>
    private void SettleBatteries(PowerGrid grid)
    {
        var energy = grid.Balance * (_tick - grid.SettledTick);
        grid.SettledTick = _tick;
        foreach (var row in grid.Batteries)
        {
            var (before, most) = (_progress[row], _machines[row].Kind.Machine!.Holds);
            _progress[row] = (uint)Math.Clamp(before + energy, 0, most);
            energy -= (long)_progress[row] - before;
        }
    }

    private long Power(int row) => _machines[row].Kind.Machine!.Power;
}
