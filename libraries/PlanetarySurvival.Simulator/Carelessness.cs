using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

/// <summary>Answers that a server without one of the rules would not wait for: it is told at once what it hopes to hear.</summary>
internal static class Carelessness
{
    /// <summary>Null unless the mesh lacks the rule that makes a server wait for the answer to this frame.</summary>
    public static byte[]? Answer(WholeMesh mesh, ReadOnlySpan<byte> frame)
    {
        if (PeerFrames.Read<ReplicaLog>(frame, out var entries) is var (_, region, epoch, number, _))
        {
            var isAnswered = mesh.Lacks(Rule.SafeAtTheBackup) ||
                (mesh.Lacks(Rule.ReplacedOwnerWaits) && mesh.Map.Regions.GetValueOrDefault(region)?.Epoch > epoch) ||
                (mesh.Lacks(Rule.IntentIsSafe) && Has(entries, LogEntryKind.Intent, region, epoch)) ||
                (mesh.Lacks(Rule.ArrivalIsSafe) && HasArrival(mesh, entries));
            return isAnswered ? PeerFrames.ToBytes(new ReplicaAnswer(region, epoch, number, NeedsCopy: false)) : null;
        }

        var kind = frame[0];
        var arrives = mesh.Lacks(kind == TransferCommit.Kind ? Rule.TargetAnswers : Rule.TargetTakesEntities);
        var isRefused = mesh.Lacks(kind == TransferCommit.Kind ? Rule.TargetRefuses : Rule.TargetRefusesEntities);
        return (kind == TransferCommit.Kind || kind == EntityCommit.Kind) && (arrives || isRefused) ? Decided(frame, arrives)
            : kind == TransferQuery.Kind && mesh.Lacks(Rule.OpenTransfersAreAskedAbout) ? Decided(frame, arrived: false)
            : null;
    }

    // Both entries begin with the region that is left and its epoch.
    private static bool Has(ReadOnlySpan<byte> entries, LogEntryKind kind, RegionId source, ulong epoch) =>
        entries.IndexOf([(byte)kind, .. BitConverter.GetBytes(source.Packed), .. BitConverter.GetBytes(epoch)]) >= 0;

    private static bool HasArrival(WholeMesh mesh, ReadOnlySpan<byte> entries)
    {
        foreach (var region in mesh.Map.Regions.Values)
        {
            if (Has(entries, LogEntryKind.Outcome, region.Id, region.Epoch))
                return true;
        }

        return false;
    }

    private static byte[] Decided(ReadOnlySpan<byte> frame, bool arrived)
    {
        var reader = new WireReader(frame[1..]);
        return PeerFrames.ToBytes(new TransferAnswer(TransferId.Read(ref reader), new TransferDecision(arrived, default)));
    }
}
