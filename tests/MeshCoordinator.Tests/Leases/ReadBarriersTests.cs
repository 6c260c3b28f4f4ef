using System.Threading.Channels;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Leases;

public sealed class ReadBarriersTests
{
    [Fact]
    public async Task Requests_of_one_interval_share_a_round_but_never_one_that_began_before_them()
    {
        var log = new HeldRounds();
        var time = new FakeTimeProvider();
        var barriers = new ReadBarriers(log, time);

        var first = barriers.ShareAsync(default);
        time.Advance(ReadBarriers.SharedInterval / 2);
        var second = barriers.ShareAsync(default);
        time.Advance(ReadBarriers.SharedInterval / 2);
        var round = await log.Rounds.Reader.ReadAsync();
        var late = barriers.ShareAsync(default);
        round.SetResult(new LeadingTerm(1, default));
        time.Advance(ReadBarriers.SharedInterval);
        (await log.Rounds.Reader.ReadAsync()).SetResult(new LeadingTerm(2, default));

        Assert.Equal([1ul, 1ul, 2ul], (await Task.WhenAll(first, second, late)).Select(term => term!.Term));
    }

    private sealed class HeldRounds : IMeshLog
    {
        public MeshCoordinator.Voting.MeshGroup Group => default;

        public Channel<TaskCompletionSource<LeadingTerm?>> Rounds { get; } = Channel.CreateUnbounded<TaskCompletionSource<LeadingTerm?>>();

        public MeshState Applied => MeshState.Empty;

        public long EntriesApplied => 0;

        public LeadingTerm? Leading => null;

        public ulong Term => 0;

        public int? LeaderIndex => null;

        public bool IsCaughtUp => true;

        public event Action? Changed { add { } remove { } }

        public Task<bool> ProposeAsync(IReadOnlyCollection<MeshCommand> commands, CancellationToken cancellation) => Task.FromResult(false);

        public Task ResignAsync(CancellationToken cancellation) => throw new NotSupportedException();

        public Task<LeadingTerm?> ReadBarrierAsync(CancellationToken cancellation)
        {
            var round = new TaskCompletionSource<LeadingTerm?>();
            Rounds.Writer.TryWrite(round);
            return round.Task;
        }
    }
}
