namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>One transfer: the region that gives, its epoch, and a count within it (rule T1). Ordered by epoch and count within a region.</summary>
public readonly record struct TransferId(RegionId Source, ulong Epoch, uint Count) : IWritable
{
    /// <summary>Bytes on the wire.</summary>
    public const int Size = 20;

    public void Write(ref WireWriter writer) => writer.Put(Source).Put(Epoch).Put(Count);

    public static TransferId Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.UInt32());

    /// <summary>Whether this id is older than another of the same region.</summary>
    public bool IsBelow(TransferId other) => Epoch < other.Epoch || (Epoch == other.Epoch && Count < other.Count);

    /// <summary><c>region@epoch#count</c>.</summary>
    public override string ToString() => $"{Source}@{Epoch}#{Count}";
}
