using PlanetarySurvival.Simulation.Entities;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>The body is the <see cref="GhostList"/> of the sender's region.</summary>
internal readonly record struct GhostStates(RegionId Region, ulong Epoch) : IPeerFrame<GhostStates>
{
    public static byte Kind => 3;

    public static GhostStates Read(ref WireReader reader) => new(reader.Region(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch);
}

/// <summary>The body has, for each ghost: its id (8), whether it is in the game (1) and its visible components (2 + n).</summary>
internal readonly record struct GhostComponentList(RegionId Region, ulong Epoch) : IPeerFrame<GhostComponentList>
{
    public static byte Kind => 29;

    public static GhostComponentList Read(ref WireReader reader) => new(reader.Region(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch);
}

/// <summary>
/// The body has entities near a border, in the <see cref="EntityFormat"/>. If they are all, the receiver forgets the region's others.
/// Otherwise an empty body renews the last list.
/// </summary>
internal readonly record struct EntityList(RegionId Region, ulong Epoch, bool IsAll) : IPeerFrame<EntityList>
{
    public static byte Kind => 12;

    public static EntityList Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.Bool());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(IsAll);
}

/// <summary>The sender has the whole last list of a region's entities.</summary>
internal readonly record struct EntitiesConfirmed(RegionId Region) : IPeerFrame<EntitiesConfirmed>
{
    public static byte Kind => 31;

    public static EntitiesConfirmed Read(ref WireReader reader) => new(reader.Region());

    public void Write(ref WireWriter writer) => writer.Put(Region);
}

/// <summary>
/// The body has the receiver's regions (8 each) that the last list was made for. It is sent when the border changes, and once a second.
/// </summary>
internal readonly record struct EntitiesCover(RegionId Region, ulong Epoch, bool IsListEmpty) : IPeerFrame<EntitiesCover>
{
    public static byte Kind => 32;

    public static EntitiesCover Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.Bool());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(IsListEmpty);
}
