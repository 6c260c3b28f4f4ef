using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Automation;

/// <summary>
/// The mutable state of a machine: all that is saved while no player is near. A new machine has the default value. The game content may change between save and
/// load: an unsupported recipe is replaced by the machine's first one, and progress is clamped to the last tick of the cycle.
/// </summary>
/// <param name="Recipe">
/// The number of the current recipe; for a miner, the number of the material under it. For a conveyor or generator it is the turn, which
/// decides what is served next where machines compete. Any turn is valid.
/// </param>
/// <param name="Progress">The ticks completed in the current cycle; for a battery, its stored energy.</param>
/// <param name="Contents">The items in the machine.</param>
/// <remarks><code>
/// offset  size  field
///      0     2  Recipe
///      2     4  Progress
///      6     n  Contents  see Inventory
/// </code></remarks>
public readonly record struct MachineState(ushort Recipe, uint Progress, Inventory Contents)
{
    /// <summary>The maximum encoded size in bytes.</summary>
    public const int SizeMax = 6 + Inventory.SizeMax;

    /// <summary>The maximum units of one item in any machine, which keeps the counts from overflowing.</summary>
    public const uint UnitsMax = 1 << 30;

    /// <summary>The items from 256 on in the machine. <see cref="Write"/> and <see cref="Read"/> leave them out.</summary>
    public Bag Bag { get; init; }

    /// <summary><see cref="Contents"/> and <see cref="Bag"/> together.</summary>
    public Stock Items
    {
        get => new(Contents, Bag);
        init => (Contents, Bag) = (value.Inventory, value.Bag);
    }

    /// <summary>Writes the state.</summary>
    public void Write(ref WireWriter writer)
    {
        writer.UInt16(Recipe);
        writer.UInt32(Progress);
        Contents.Write(ref writer);
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Unknown items and amounts above <see cref="UnitsMax"/> set <see cref="WireReader.Failed"/>.</summary>
    public static MachineState Read(ref WireReader reader, GameContent content)
    {
        var state = new MachineState(reader.UInt16(), reader.UInt32(), Inventory.Read(ref reader));
        for (byte i = 0; i < Inventory.ItemCount; i++)
        {
            if (state.Contents[i] > UnitsMax || (state.Contents[i] > 0 && content.Find(new Item(i)) is null))
                reader.Fail();
        }

        return state;
    }
}
