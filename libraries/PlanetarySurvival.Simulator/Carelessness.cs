using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>Answers that a server without one of the rules would not wait for: it is told at once what it hopes to hear.</summary>
internal static class Carelessness
{
    /// <summary>Null unless the mesh lacks the rule that makes a server wait for the answer to this frame.</summary>
    public static byte[]? Answer(WholeMesh mesh, ReadOnlySpan<byte> frame) => (PeerFrameKind)frame[0] switch
    {
        PeerFrameKind.Replica when mesh.Lacks(Rule.SafeAtTheBackup) => Replicated(frame),
        PeerFrameKind.Replica when mesh.Lacks(Rule.IntentIsSafe) && Has(frame, LogEntryKind.Intent, frame[2..18]) => Replicated(frame),
        PeerFrameKind.Replica when mesh.Lacks(Rule.ArrivalIsSafe) && HasArrival(mesh, frame) => Replicated(frame),
        PeerFrameKind.TransferCommit when mesh.Lacks(Rule.TargetAnswers) => Decided(frame, arrived: true),
        PeerFrameKind.TransferCommit when mesh.Lacks(Rule.TargetRefuses) => Decided(frame, arrived: false),
        PeerFrameKind.EntityCommit when mesh.Lacks(Rule.TargetTakesEntities) => Decided(frame, arrived: true),
        PeerFrameKind.EntityCommit when mesh.Lacks(Rule.TargetRefusesEntities) => Decided(frame, arrived: false),
        PeerFrameKind.TransferQuestion when mesh.Lacks(Rule.OpenTransfersAreAskedAbout) => Decided(frame, arrived: false),
        _ => null,
    };

    // Both entries begin with the region that is left and its epoch.
    private static bool Has(ReadOnlySpan<byte> frame, LogEntryKind kind, ReadOnlySpan<byte> source) =>
        frame[RegionLog.HeaderSize..].IndexOf([(byte)kind, .. source]) >= 0;

    private static bool HasArrival(WholeMesh mesh, ReadOnlySpan<byte> frame)
    {
        var source = new byte[16];
        foreach (var region in mesh.Map.Regions.Values)
        {
            var writer = new WireWriter(source);
            writer.UInt64(region.Id.Packed);
            writer.UInt64(region.Epoch);
            if (Has(frame, LogEntryKind.Outcome, source))
                return true;
        }

        return false;
    }

    private static byte[] Replicated(ReadOnlySpan<byte> frame)
    {
        var answer = new byte[26];
        var writer = new WireWriter(answer);
        writer.Byte((byte)PeerFrameKind.ReplicaAnswer);
        writer.Bytes(frame[2..26]);
        return answer;
    }

    private static byte[] Decided(ReadOnlySpan<byte> frame, bool arrived)
    {
        var answer = new byte[1 + TransferId.Size + 17];
        var writer = new WireWriter(answer);
        writer.Byte((byte)PeerFrameKind.TransferAnswer);
        writer.Bytes(frame[1..(1 + TransferId.Size)]);
        writer.Byte(arrived ? (byte)1 : (byte)0);
        return answer;
    }
}
