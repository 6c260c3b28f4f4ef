using PlanetarySurvival.MeshCoordinator.Consensus;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

public sealed class RaftOptionsTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(9)]
    public void Each_coordinator_stands_for_election_at_a_time_of_its_own(int coordinators)
    {
        var members = Enumerable.Range(0, coordinators).Select(i => $"127.0.0.1:{7946 + i}").ToArray();

        var times = members.Select(self => new RaftOptions { Self = self, Members = members }.OwnElectionTimeout).ToArray();

        Assert.All(times, time => Assert.InRange(time.Max, time.Min + 1, new RaftOptions().ElectionTimeoutMillisecondsMax));
        Assert.All(times.Zip(times.Skip(1)), pair => Assert.True(pair.First.Max < pair.Second.Min, $"{pair}"));
    }
}
