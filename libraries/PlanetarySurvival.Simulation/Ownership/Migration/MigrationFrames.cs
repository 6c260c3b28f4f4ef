namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>The target of a migration can take the region over.</summary>
internal readonly record struct SuccessorReady(RegionId Region, ulong Epoch) : IPeerFrame<SuccessorReady>
{
    public static byte Kind => 24;

    public static SuccessorReady Read(ref WireReader reader) => new(reader.Region(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch);
}

/// <summary>
/// An owner's irrevocable release of an epoch to the target of its migration (rule L8), with the number of its last log entry. If every
/// player's arrival was durable, none has to be hidden (rule T4).
/// </summary>
internal readonly record struct HandOver(RegionId Region, ulong Epoch, ulong Number, Guid ToIncarnation, bool AreArrivalsDurable, string To)
    : IPeerFrame<HandOver>
{
    public static byte Kind => 25;

    public static bool IsUrgent => true;

    public static int VariableBytes(in HandOver frame) => ProtocolLimits.ServerNameBytesMax;

    public static HandOver Read(ref WireReader reader) =>
        new(reader.Region(), reader.UInt64(), reader.UInt64(), reader.Guid(), reader.Bool(), reader.Text(ProtocolLimits.ServerNameBytesMax));

    public void Write(ref WireWriter writer)
    {
        writer.Put(Region).Put(Epoch).Put(Number).Guid(ToIncarnation);
        writer.Put(AreArrivalsDurable).Text(To);
    }

    /// <summary>What the coordinators are expected to make of the region's entry. Until then, the new owner counts on no replica.</summary>
    public RegionView Next(RegionView view) =>
        new(Region, Epoch + 1, To, ToIncarnation, view.Owner, view.OwnerIncarnation, IsReplicaSynced: false, Open: true, Moving: false)
        {
            IsProvisional = true,
        };
}
