namespace PlanetarySurvival.Simulation.Regions;

/// <summary>An entry of a region's log. It also names the checkpoint that was taken at that entry.</summary>
public readonly record struct LogPosition(RegionId Region, ulong Epoch, ulong Number) : IWritable
{
    /// <summary>Bytes on the wire: region (8), epoch (8), number (8).</summary>
    public const int Size = 24;

    /// <summary>Whether a checkpoint at this position contains a durable entry. A later epoch of the same space contains all of them.</summary>
    public bool Includes(in LogPosition entry) =>
        Epoch > entry.Epoch ? Region.Overlaps(entry.Region) : Region == entry.Region && Epoch == entry.Epoch && Number >= entry.Number;

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Number);

    public static LogPosition Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.UInt64());

    /// <summary><c>region@epoch:number</c>.</summary>
    public override string ToString() => $"{Region}@{Epoch}:{Number}";
}
