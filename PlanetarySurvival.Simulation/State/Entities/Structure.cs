using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.State;

/// <summary>What an entity is besides if it is a structure. Times are counted in ticks of a <see cref="Base"/> since 1970.</summary>
/// <param name="Owner">Who built it.</param>
/// <param name="State">What is in it, and how far its work had come if it is a machine.</param>
/// <param name="BuiltAt">Of a machine: when it was built. Whoever was there first is served first.</param>
/// <param name="StateAt">Of a machine: when that was its state. What it did since follows from it.</param>
/// <remarks>In the log and the database, after the entity itself:
/// <code>
/// offset  size  field
///      0     8  Owner
///      8     n  Contents  of what is no machine, see Inventory
///      8     n  State     of a machine, see MachineState
///    8+n     8  BuiltAt   of a machine
///   16+n     8  StateAt   of a machine
/// </code></remarks>
internal sealed record Structure(PlayerId Owner, MachineState State = default, long BuiltAt = 0, long StateAt = 0)
{
    /// <summary>The most bytes that it takes.</summary>
    public const int SizeMax = 24 + MachineState.SizeMax;

    /// <summary>No corner of one is further from its centre.</summary>
    public const double MetresMax = 2 * BodyShape.BoxHalfMetresMax;

    public Inventory Contents => State.Contents;

    public void Write(ref WireWriter writer, StructureKind kind)
    {
        writer.UInt64(Owner.Value);
        if (kind.Machine is null)
        {
            Contents.Write(ref writer);
            return;
        }

        State.Write(ref writer);
        writer.UInt64((ulong)BuiltAt);
        writer.UInt64((ulong)StateAt);
    }

    public static Structure Read(ref WireReader reader, StructureKind kind)
    {
        var owner = new PlayerId(reader.UInt64());
        return kind.Machine is null
            ? new Structure(owner, new MachineState(0, 0, Inventory.Read(ref reader)))
            : new Structure(owner, MachineState.Read(ref reader, GameContent.Standard), (long)reader.UInt64(), (long)reader.UInt64());
    }
}
