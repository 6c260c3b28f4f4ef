using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Automation;

/// <summary>
/// The contents of one machine or storage, and the inputs and outputs of its cycle. Inputs stay in the contents until the cycle ends, so the contents are the
/// whole state.
/// </summary>
internal sealed class MachineGoods
{
    private readonly GameContent _content;
    private readonly StructureKind _kind;
    private readonly Stock _takes;
    private readonly Stock _gives;
    private readonly uint _holds;
    private Stock _contents;

    public MachineGoods(GameContent content, Machine machine)
    {
        (_content, _kind, _contents, Recipe) = (content, machine.Kind, machine.State.Items, machine.State.Recipe);
        if (_kind.Machine is not { } kind)
            return;

        _holds = kind.Holds;
        if (kind.Work == MachineWork.Mine)
            _gives = new Stock(machine.Ground);
        if (kind.FuelId is { } fuel)
            _takes[fuel] = 1;
        if (kind.Work == MachineWork.Make)
        {
            var recipe = kind.Recipes.FirstOrDefault(recipe => recipe.Number == machine.State.Recipe, kind.Recipes[0]);
            (Recipe, _takes, _gives) = ((ushort)recipe.Number, recipe.Inputs, recipe.Outputs);
        }
    }

    /// <summary>The number of the current recipe; for a miner, that of the material under it.</summary>
    public ushort Recipe { get; }

    public ref readonly Stock Contents => ref _contents;

    /// <summary>The inputs of a cycle.</summary>
    public ref readonly Stock Takes => ref _takes;

    /// <summary>The outputs of a cycle.</summary>
    public ref readonly Stock Gives => ref _gives;

    /// <summary>Completed cycles.</summary>
    public long Cycles { get; private set; }

    /// <summary>Whether the inputs of a cycle are there, and its outputs fit. A miner above nothing has neither, and does not run.</summary>
    public bool SufficeForCycle()
    {
        var isUseful = false;
        foreach (var (item, units) in _gives)
        {
            isUseful = true;
            if (_contents[item] > units * (_holds - 1))
                return false;
        }

        return _contents.Covers(_takes) && (isUseful || !_takes.IsEmpty);
    }

    /// <summary>Completes a cycle. The caller has checked <see cref="SufficeForCycle"/>.</summary>
    public void EndCycle()
    {
        Cycles++;
        _contents.Remove(_takes);
        _contents.Add(_gives);
    }

    /// <summary>Whether conveyors may take an item: anything from a storage, and only outputs from a machine.</summary>
    public bool Offers(ItemId item) => _kind.Machine is null || _gives[item] > 0;

    /// <summary>The units of an item that fit. A machine takes only its inputs.</summary>
    public uint Room(ItemId item)
    {
        if (_kind.Machine is null)
            return StoreRules.RoomIn(_content, _kind, _contents, item);

        var most = _takes[item] * _holds;
        return most > _contents[item] ? most - _contents[item] : 0;
    }

    public void Replace(in Stock contents) => _contents = contents;

    public void Add(ItemId item, uint units) => _contents[item] += units;

    public void Remove(ItemId item, uint units) => _contents[item] -= units;
}
