namespace PlanetarySurvival.Simulation.Replication;

/// <summary>The replica has the log up to a number, or has missed entries and needs a new copy.</summary>
internal readonly record struct ReplicaAnswer(RegionId Region, ulong Epoch, ulong Number, bool NeedsCopy) : IPeerFrame<ReplicaAnswer>
{
    public static byte Kind => 2;

    public static ReplicaAnswer Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.UInt64(), reader.Bool());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Number).Put(NeedsCopy);
}

/// <summary>Players wait for the answers to the preceding frames.</summary>
internal readonly record struct Hurry : IPeerFrame<Hurry>
{
    public static byte Kind => 26;

    public static bool IsUrgent => true;

    public static Hurry Read(ref WireReader reader) => default;

    public void Write(ref WireWriter writer)
    {
    }
}

/// <summary>The owner of a region with players is running, and has had nothing else to send to its replica (rule L10).</summary>
internal readonly record struct OwnerPulse : IPeerFrame<OwnerPulse>
{
    public static byte Kind => 42;

    public static OwnerPulse Read(ref WireReader reader) => default;

    public void Write(ref WireWriter writer)
    {
    }
}

/// <summary>The sender knows a later epoch of the region than this one, so the owners up to it must stop (rule L10).</summary>
internal readonly record struct OwnerReplaced(RegionId Region, ulong Epoch) : IPeerFrame<OwnerReplaced>
{
    public static byte Kind => 43;

    public static OwnerReplaced Read(ref WireReader reader) => new(reader.Region(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch);
}

/// <summary>The sender has run its last tick.</summary>
internal readonly record struct ServerStopped : IPeerFrame<ServerStopped>
{
    public static byte Kind => 17;

    public static ServerStopped Read(ref WireReader reader) => default;

    public void Write(ref WireWriter writer)
    {
    }
}
