using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>What a region's rows say of themselves: how far they go, and whose journal goes on from there.</summary>
/// <param name="Epoch">Of the owner that wrote them.</param>
/// <param name="Number">Its log's number at which all of it was so.</param>
/// <param name="Server">The owner's name.</param>
/// <param name="Use">What to do with its journal.</param>
internal sealed record JournalNote(ulong Epoch, ulong Number, string Server, JournalUse Use)
{
    /// <summary>The replica whose journal of the next epoch is newer than all of this, if it has one.</summary>
    public Heir? Heir { get; init; }

    /// <summary>The region's open transfers at that number; see <c>OpenTransfers</c>.</summary>
    public byte[] Transfers { get; init; } = [];

    /// <summary>
    /// The region, of those whose rows say something, whose note speaks for a smallest cube of space: the one that last had it. None if there is none.
    /// </summary>
    public static RegionId Speaker(RegionId cell, IReadOnlyDictionary<RegionId, JournalNote> notes)
    {
        var (speaker, epoch) = (default(RegionId), 0ul);
        for (var region = cell; !region.IsNone; region = region.Parent)
        {
            if (notes.TryGetValue(region, out var note) && note.Epoch > epoch)
                (speaker, epoch) = (region, note.Epoch);
        }

        return speaker;
    }

    /// <summary>The notes that speak for some part of a region: its own, and those of regions that had its space when it was split differently.</summary>
    public static Dictionary<RegionId, JournalNote> SpeakingFor(RegionId region, IReadOnlyDictionary<RegionId, JournalNote> notes) =>
        SharedSpace.CellsOf(region).Select(cell => Speaker(cell, notes)).Where(speaker => !speaker.IsNone).Distinct()
            .ToDictionary(speaker => speaker, speaker => notes[speaker]);

    /// <summary>Whether a server's files need not keep a region's log of some epoch any more, by all that is noted of its space.</summary>
    public static bool Settles(
        RegionId region, ulong epoch, string server, bool isOwned, IReadOnlyDictionary<RegionId, JournalNote> notes) =>
        notes.GetValueOrDefault(region)?.Settles(epoch, server, isOwned) == true ||
        SharedSpace.CellsOf(region).All(cell => notes.GetValueOrDefault(Speaker(cell, notes))?.Epoch > epoch);

    /// <summary>Whether a server's files need not keep the region's log of some epoch any more.</summary>
    /// <param name="epoch">Which.</param>
    /// <param name="server">Whose files.</param>
    /// <param name="isOwned">The server owns the region at that epoch: its journal may count again at any time, whatever the rows say now.</param>
    private bool Settles(ulong epoch, string server, bool isOwned) =>
        Epoch > epoch || (Epoch == epoch && !isOwned && (Use == JournalUse.None || Server != server));
}
