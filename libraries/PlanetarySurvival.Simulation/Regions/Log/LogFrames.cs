namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// A region's entries of one tick, from its owner to its replica. The body has <paramref name="Count"/> entries, each a <see
/// cref="LogEntryKind"/> and its fields, and the last one has that number. A copy starts from an empty state.
/// </summary>
internal readonly record struct ReplicaLog(bool BeginsCopy, RegionId Region, ulong Epoch, ulong Number, uint Count) : IPeerFrame<ReplicaLog>
{
    public static byte Kind => 1;

    public static ReplicaLog Read(ref WireReader reader) =>
        new(reader.Bool(), reader.Region(), reader.UInt64(), reader.UInt64(), reader.UInt32());

    public void Write(ref WireWriter writer) => writer.Put(BeginsCopy).Put(Region).Put(Epoch).Put(Number).Put(Count);
}

/// <summary>Whether the region's checkpoint names the receiver as its <see cref="Heir"/>.</summary>
internal readonly record struct HeirNamed(RegionId Region, ulong Epoch, bool IsNamed) : IPeerFrame<HeirNamed>
{
    public static byte Kind => 16;

    public static HeirNamed Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.Bool());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(IsNamed);
}
