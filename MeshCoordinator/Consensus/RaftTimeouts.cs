using System.Net;
using System.Runtime.CompilerServices;
using DotNext.Net.Cluster;
using DotNext.Net.Cluster.Consensus.Raft;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>
/// Adapts Raft's time-outs to the speed of the machines. A request that times out loses its connection, TLS handshake included, so with fixed limits slow
/// coordinators never elect anybody. While a majority is running but keeps no leader, election and request time-outs double; under a stable leader they shrink.
/// </summary>
/// <remarks>DotNext 6.12 fixes both at construction, so two of its private fields are written. <c>SlowRaftTests</c> fail if they are gone.</remarks>
internal sealed partial class RaftTimeouts(
    RaftCluster cluster, RaftOptions options, Func<bool> isMajorityRunning, Func<EndPoint, TimeSpan> silenceOf, TimeProvider time, ILogger logger)
{
    /// <summary>The limit of serving any request, and of a leader's requests to a voter that is running.</summary>
    public static readonly TimeSpan RequestMax = TimeSpan.FromSeconds(5);

    // The first election includes all handshakes and runs on code that is not compiled yet.
    private const int FactorAtStart = 4;
    private const int FactorMax = 16;

    // Both in election time-outs. A failover on a quiet machine takes two or three.
    private const int GrowAfter = 8;
    private const int StableAfter = 5;

    private static readonly TimeSpan ShrinkAfter = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _applying = new();
    private readonly Pulse _changed = new();
    private int _factor = FactorAtStart;
    private RaftClusterMember? _lastLeader = cluster.Leader;
    private long _leaderChangedAt = time.GetTimestamp();

    private TimeSpan Timeout => TimeSpan.FromMilliseconds(options.ElectionTimeoutMillisecondsMin * _factor);

    /// <summary>Runs until it is cancelled, and throws then.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        var (term, hasGrown) = (cluster.Term, false);
        var changedAt = time.GetTimestamp();
        var stableAt = changedAt;
        cluster.LeaderChanged += OnLeaderChanged;
        cluster.MemberAdded += (_, _) => _changed.Beat();

        while (true)
        {
            Apply();

            // With the shortest time-outs there is nothing to adapt for as long as the leader stays and reaches all voters.
            if (_factor == 1 && time.GetElapsedTime(changedAt) > StableAfter * Timeout && cluster.Leader is { } leader &&
                (leader.IsRemote || cluster.Members.All(member => member.Status == ClusterMemberStatus.Available)))
            {
                await _changed.WaitAsync(System.Threading.Timeout.InfiniteTimeSpan, cancellation);
                stableAt = time.GetTimestamp();
            }

            await Task.Delay(Interval, time, cancellation);

            var now = time.GetTimestamp();
            var hasLeader = cluster.Leader is not null;
            if (!hasLeader || cluster.Term != term)
                (term, changedAt) = (cluster.Term, now);

            var leadsFor = time.GetElapsedTime(changedAt, now);
            if (leadsFor > StableAfter * Timeout || cluster.Standby || !isMajorityRunning())
                stableAt = now;

            if (_factor < FactorMax && changedAt == now && time.GetElapsedTime(stableAt, now) > GrowAfter * Timeout)
            {
                (_factor, stableAt, hasGrown) = (2 * _factor, now, true);
                Log.Grown(logger, Timeout.TotalMilliseconds);
            }
            else if (_factor > 1 && hasLeader && (!hasGrown || leadsFor > ShrinkAfter))
            {
                (_factor, changedAt, stableAt) = (hasGrown ? _factor / 2 : 1, now, now);
                await RestartFollowerTimerAsync(cancellation);
            }
        }
    }

    // Called before a new leader sends its first request.
    private void OnLeaderChanged(RaftCluster<RaftClusterMember> sender, RaftClusterMember? leader)
    {
        lock (_applying)
        {
            (_lastLeader, _leaderChangedAt) = (leader ?? _lastLeader, time.GetTimestamp());
            Apply();
        }

        _changed.Beat();
    }

    private void Apply()
    {
        lock (_applying)
        {
            // The library draws a new time-out from the configured range after each failed election.
            var (min, max) = options.OwnElectionTimeout;
            ref var election = ref Fields<RaftClusterMember>.ElectionTimeout(cluster);
            if (election < min * _factor || election > max * _factor)
                Volatile.Write(ref election, Random.Shared.Next(min, max + 1) * _factor);

            foreach (var member in cluster.Members)
            {
                member.MemberStatusChanged -= OnStatusChanged;
                member.MemberStatusChanged += OnStatusChanged;
                RequestTimeout(member) = cluster.Leader is { IsRemote: false } ? LeaderLimit(member) : CandidateLimit(member);
            }
        }
    }

    private void OnStatusChanged(ClusterMemberStatusChangedEventArgs change) => _changed.Beat();

    // A candidate waits for every voter, so its requests must end before its election does. The leader that fell silent is the least likely to answer.
    private TimeSpan CandidateLimit(RaftClusterMember member) => member == _lastLeader ? Timeout / 4 : Timeout;

    // A round that no majority accepts, such as the first of a term, waits for every voter, and no heartbeat is sent meanwhile. So a voter whose last
    // request failed gets the long limit only if it has introduced itself lately and under this leader: then it is slow, not hanging.
    private TimeSpan LeaderLimit(RaftClusterMember member)
    {
        var silence = silenceOf(member.EndPoint);
        var isRunning = silence <= Electorate.FreshWithin && silence < time.GetElapsedTime(_leaderChangedAt);
        if (member.Status == ClusterMemberStatus.Unavailable && !isRunning)
            return Timeout / 2;

        return RequestMax > Timeout ? RequestMax : Timeout;
    }

    // A follower keeps the time-out with which it began to follow.
    private async Task RestartFollowerTimerAsync(CancellationToken cancellation)
    {
        Apply();
        if (cluster.Leader is { IsRemote: true } && await cluster.EnableStandbyModeAsync(cancellation))
            await cluster.RevertToNormalModeAsync(cancellation);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "requestTimeout")]
    private static extern ref TimeSpan RequestTimeout(RaftClusterMember member);

    private static class Fields<TMember> where TMember : class, IRaftClusterMember, IDisposable
    {
        [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "electionTimeout")]
        public static extern ref int ElectionTimeout(RaftCluster<TMember> cluster);
    }

    private static partial class Log
    {
        [LoggerMessage(3100, LogLevel.Warning,
            "A majority of the coordinators is running but has no stable leader. Raised the election timeout to {Milliseconds} ms.")]
        public static partial void Grown(ILogger logger, double milliseconds);
    }
}
