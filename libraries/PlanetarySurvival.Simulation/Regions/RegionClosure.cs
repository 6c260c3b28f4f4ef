namespace PlanetarySurvival.Simulation.Regions;

/// <summary>Why a region stays closed although this server owns it: its state cannot be proven complete and newest (rule R2).</summary>
/// <param name="Reason">The kind of cause.</param>
/// <param name="Detail">One sentence for an operator that names the server, file or row.</param>
public sealed record RegionClosure(ClosureReason Reason, string Detail);

/// <summary>See <see cref="RegionClosure"/>.</summary>
public enum ClosureReason
{
    /// <summary>A journal that may hold acknowledged writes is on a server that does not answer. The region opens when that server returns.</summary>
    JournalUnavailable,

    /// <summary>Such a journal is missing, too short or corrupt. The region opens when the files are restored or an operator forfeits them.</summary>
    JournalDamaged,

    /// <summary>A chunk, item drop, structure or transfer in the database cannot be read. The region opens when the row or the content is repaired.</summary>
    UnreadableData,

    /// <summary>The region's state has ended or hung two servers. The region opens when an operator reopens it.</summary>
    Isolated,
}
