using System.Collections.Immutable;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

public sealed class ElectorateTests
{
    private static readonly TimeSpan GoneAfter = TimeSpan.FromSeconds(30);

    [Fact]
    public void A_lost_log_loses_its_vote_before_anything_else() =>
        Assert.Equal(new VoterChange(2, Votes: false), Next([0, 1, 2], 100, (1, Standing.Voting, 100), (2, Standing.Empty, 100), (3, Standing.Waiting, 100)));

    [Fact]
    public void A_free_vote_goes_to_whoever_waits() =>
        Assert.Equal(new VoterChange(2, Votes: true), Next([0, 1], 100, (1, Standing.Voting, 100), (2, Standing.Waiting, 99)));

    [Fact]
    public void A_standby_that_fell_silent_is_given_nothing() =>
        Assert.Null(Next([0, 1], 100, (1, Standing.Voting, 100), (2, Standing.Waiting, 90)));

    [Fact]
    public void A_voter_that_is_gone_gives_way_only_to_a_standby()
    {
        Assert.Null(Next([0, 1, 2], 100, (1, Standing.Voting, 100), (2, Standing.Voting, 60)));
        Assert.Null(Next([0, 1, 2], 100, (1, Standing.Voting, 100), (2, Standing.Voting, 71), (3, Standing.Waiting, 100)));
        Assert.Equal(
            new VoterChange(2, Votes: false), Next([0, 1, 2], 100, (1, Standing.Voting, 100), (2, Standing.Voting, 69), (3, Standing.Waiting, 100)));
    }

    [Fact]
    public void A_new_leader_has_to_listen_before_it_calls_anyone_gone() =>
        Assert.Null(Next([0, 1, 2], 25, (1, Standing.Voting, 25), (3, Standing.Waiting, 25)));

    // Seat 0 leads, listens since second 0, and wants three voters.
    private static VoterChange? Next(ImmutableArray<int> voters, int now, params (int Seat, Standing Standing, int HeardAt)[] others) => Electorate.Next(
        voters, self: 0,
        others.ToDictionary(o => o.Seat, o => new Acquaintance(new Card { Seat = o.Seat, Standing = o.Standing }, TimeSpan.FromSeconds(o.HeardAt))),
        votersWanted: 3, GoneAfter, listeningSince: TimeSpan.Zero, now: TimeSpan.FromSeconds(now));
}
