using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Automation;

/// <summary>
/// What is in one machine or storage, what a cycle takes of it, and what that gives. Things stay where they are until the cycle ends, so contents alone are all
/// that there is.
/// </summary>
internal sealed class MachineGoods
{
    private readonly GameContent _content;
    private readonly StructureKind _kind;
    private readonly Inventory _takes;
    private readonly Inventory _gives;
    private readonly uint _holds;
    private readonly bool _isInVain;
    private Inventory _contents;

    public MachineGoods(GameContent content, Machine machine)
    {
        (_content, _kind, _contents, Recipe) = (content, machine.Kind, machine.State.Contents, machine.State.Recipe);
        if (_kind.Machine is not { } kind)
            return;

        _holds = kind.Holds;
        if (kind.Work == MachineWork.Mine)
            _gives = machine.Ground;
        if (kind.Fuel is { } fuel)
            _takes[fuel.Number] = 1;
        if (kind.Work == MachineWork.Make)
        {
            var recipe = kind.Recipes.FirstOrDefault(recipe => recipe.Number == machine.State.Recipe, kind.Recipes[0]);
            (Recipe, _takes, _gives) = ((ushort)recipe.Number, recipe.Takes, recipe.Gives);
        }

        // Under a miner there may be nothing left.
        _isInVain = _takes.Total + _gives.Total == 0;
    }

    /// <summary>Number of the recipe that is followed; of a miner what it was.</summary>
    public ushort Recipe { get; }

    public ref readonly Inventory Contents => ref _contents;

    /// <summary>What a cycle uses up.</summary>
    public ref readonly Inventory Takes => ref _takes;

    /// <summary>What a cycle brings.</summary>
    public ref readonly Inventory Gives => ref _gives;

    /// <summary>Cycles that ended.</summary>
    public long Cycles { get; private set; }

    /// <summary>Whether there is all that a cycle takes, and room for what it gives.</summary>
    public bool SufficeForCycle()
    {
        for (var i = 0; i < Inventory.ItemCount; i++)
        {
            if (_contents[i] < _takes[i] || (_gives[i] > 0 && _contents[i] > _gives[i] * (_holds - 1)))
                return false;
        }

        return !_isInVain;
    }

    /// <summary>Ends a cycle for which they suffice.</summary>
    public void EndCycle()
    {
        Cycles++;
        for (var i = 0; i < Inventory.ItemCount; i++)
            _contents[i] = _contents[i] - _takes[i] + _gives[i];
    }

    /// <summary>Units that conveyors may carry away: of a storage everything, of a machine what it made.</summary>
    public uint Offered(int item) => _kind.Machine is null || _gives[item] > 0 ? _contents[item] : 0;

    /// <summary>Units that find room: in a storage of everything, in a machine of what it needs.</summary>
    public uint Room(int item)
    {
        if (_kind.Machine is null)
            return StoreRules.Room(_content, _kind, _contents, new Item((byte)item));

        var most = _takes[item] * _holds;
        return most > _contents[item] ? most - _contents[item] : 0;
    }

    public void Replace(in Inventory contents) => _contents = contents;

    public void Add(int item, uint units) => _contents[item] += units;

    public void Remove(int item, uint units) => _contents[item] -= units;
}
