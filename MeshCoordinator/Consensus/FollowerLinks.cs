using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>
/// Keeps a follower connected to the other followers. Raft itself connects them only when the leader is gone, and the TLS handshake would then delay the
/// election or make it fail.
/// </summary>
internal static class FollowerLinks
{
    /// <summary>Below <see cref="RaftTimeouts.RequestMax"/>, after which the other side closes an idle connection.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    /// <summary>Runs until it is cancelled, and throws then.</summary>
    public static async Task KeepAsync(RaftCluster cluster, TimeProvider time, CancellationToken cancellation)
    {
        while (true)
        {
            await Task.Delay(Interval, time, cancellation);
            if (cluster.Leader is { IsRemote: true } leader)
                await Task.WhenAll(cluster.Members.Where(member => member.IsRemote && member != leader).Select(member => GreetAsync(member, cancellation)));
        }
    }

    // A pre-vote changes no state, and one for term 0 is always rejected.
    private static async Task GreetAsync(IRaftClusterMember member, CancellationToken cancellation)
    {
        try
        {
            await member.PreVoteAsync(term: 0, lastLogIndex: 0, lastLogTerm: 0, cancellation);
        }
        catch (Exception exception) when (exception is MemberUnavailableException or ObjectDisposedException or OperationCanceledException)
        {
            // It is down, or has just lost its vote. The leader reports that.
        }
    }
}
