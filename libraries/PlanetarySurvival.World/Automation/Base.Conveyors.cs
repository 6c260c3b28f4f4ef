using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Automation;

/// <content>
/// Conveyors. One that another has beaten to the goods keeps its progress, and so is the next to finish. Those that finish in the same tick
/// are served by their <see cref="ConveyorTurn"/>.
/// </content>
public sealed partial class Base
{
    // What each conveyor that finishes in this tick would carry if it were served first.
    private readonly uint[] _claims;

    private void EndConveyorCycles(Span<int> rows)
    {
        // An insertion sort, which is stable and allocates nothing.
        for (var i = 1; i < rows.Length; i++)
        {
            for (var j = i; j > 0 && TurnOf(rows[j]).Losses > TurnOf(rows[j - 1]).Losses; j--)
                (rows[j], rows[j - 1]) = (rows[j - 1], rows[j]);
        }

        foreach (var row in rows)
            _claims[row] = LoadOf(_machines[row]).Units;
        foreach (var row in rows)
            EndConveyorCycle(row);
    }

    private void EndConveyorCycle(int row)
    {
        var conveyor = _machines[row];
        var (types, units) = LoadOf(conveyor);
        var turn = TurnOf(row);
        var first = turn.Item % Math.Max(types, 1);
        var left = Carry(row, conveyor.Kind.Machine!.Holds, skipped: first);
        if (left > 0 && first > 0)
            Carry(row, left, skipped: 0);

        _turns[row] = new ConveyorTurn(
            Losses: (byte)(units < _claims[row] ? Math.Min(turn.Losses + 1, byte.MaxValue) : 0),
            Item: types > 0 ? (byte)((first + 1) % types) : turn.Item).Packed;
        LookAround(conveyor.From);
        LookAround(conveyor.To);
    }

    /// <summary>Carries up to <paramref name="left"/> units, without the first item types. Returns how many more it could carry.</summary>
    private uint Carry(int row, uint left, int skipped)
    {
        var (from, to) = (_goods[_machines[row].From], _goods[_machines[row].To]);
        foreach (var (item, held) in from.Contents)
        {
            var units = Math.Min(left, Movable(from, to, item, held));
            if (units == 0 || skipped-- > 0)
                continue;

            from.Remove(item, units);
            to.Add(item, units);
            _carried[row][item] += units;
            left -= units;
        }

        return left;
    }

    /// <summary>How many item types a conveyor can choose from now, and how many units it would carry.</summary>
    private (int Types, uint Units) LoadOf(Machine conveyor)
    {
        var (from, to) = (_goods[conveyor.From], _goods[conveyor.To]);
        var types = 0;
        var total = 0L;
        foreach (var (item, held) in from.Contents)
        {
            var units = Movable(from, to, item, held);
            types += units > 0 ? 1 : 0;
            total += units;
        }

        return (types, (uint)Math.Min(total, conveyor.Kind.Machine!.Holds));
    }

    private static uint Movable(MachineGoods from, MachineGoods to, ItemId item, uint held) =>
        from.Offers(item) ? Math.Min(held, to.Room(item)) : 0;

    private ConveyorTurn TurnOf(int row) => new((byte)(_turns[row] >> 8), (byte)_turns[row]);

    /// <summary>A conveyor's turn, which is saved as its <see cref="MachineState.Recipe"/>.</summary>
    /// <param name="Losses">The cycles in a row in which others took some of its load. The conveyor with the most is served first.</param>
    /// <param name="Item">Which of the item types that it can carry comes first in the next cycle.</param>
    private readonly record struct ConveyorTurn(byte Losses, byte Item)
    {
        public ushort Packed => (ushort)(Losses << 8 | Item);
    }
}
