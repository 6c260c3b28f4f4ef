using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

/// <summary>Rule L7 by cards alone: seats 0, 1 and 2 vote unless it is said otherwise, and seat 0 is the one that has just started.</summary>
public sealed class AdmissionTests
{
    private static readonly MeshGroup Group = new(Guid.Parse("00000000-0000-0000-0000-000000000001"), 0);
    private static readonly MeshGroup Next = new(Guid.Parse("00000000-0000-0000-0000-000000000002"), 1);

    [Fact]
    public void A_first_start_waits_for_a_majority_without_a_log() =>
        Assert.Equal((AdmissionStep.Wait, AdmissionStep.Found), (Judge(Empty(0)), Judge(Empty(0), Empty(2))));

    [Fact]
    public void Nobody_founds_while_another_does() =>
        Assert.Equal(AdmissionStep.Wait, Judge(Empty(0), Empty(1), Empty(2) with { Standing = Standing.Founding }));

    [Fact]
    public void A_log_goes_on_with_a_leader_or_with_as_many_logs_as_can_decide()
    {
        Assert.Equal(AdmissionStep.Wait, Judge(Log(0)));
        Assert.Equal(AdmissionStep.Resume, Judge(Log(0), Log(1)));
        Assert.Equal(AdmissionStep.Wait, Judge(Log(0), Empty(1)));
        Assert.Equal(AdmissionStep.Resume, Judge(Log(0), Leader(1)));
    }

    [Fact]
    public void A_log_is_left_when_a_later_generation_has_begun_or_its_vote_was_taken()
    {
        Assert.Equal(AdmissionStep.Forget, Judge(Log(0), Leader(1) with { Group = Next }));
        Assert.Equal(AdmissionStep.Forget, Judge(Log(0), Leader(1) with { Voters = [1, 2] }));
    }

    [Fact]
    public void A_log_that_is_older_than_what_the_others_heard_is_left()
    {
        var self = Log(0) with { Beat = 5 };

        Assert.Equal(AdmissionStep.Resume, Admission.Judge(self, [new Answer(Leader(1), HeardBeat: 4, Invites: false)], 3));
        Assert.Equal(AdmissionStep.Forget, Admission.Judge(self, [new Answer(Leader(1), HeardBeat: 5, Invites: false)], 3));
    }

    [Fact]
    public void Whoever_lost_its_log_is_silent_until_its_vote_was_taken()
    {
        Assert.Equal(AdmissionStep.Wait, Judge(Empty(0), Leader(1), Log(2)));
        Assert.Equal(AdmissionStep.Join, Judge(Empty(0), Leader(1) with { Voters = [1, 2] }, Log(2)));
    }

    [Fact]
    public void One_lost_log_of_three_begins_nothing_even_if_standbys_have_none()
    {
        var standby = Empty(3) with { Group = Group, Voters = [0, 1, 2] };

        Assert.Equal(AdmissionStep.Wait, Admission.Judge(Empty(0), [Says(standby), Says(standby with { Seat = 4 })], 5));
        Assert.Equal(AdmissionStep.Found, Admission.Judge(Empty(0), [Says(standby), Says(Empty(1))], 5));
    }

    [Fact]
    public void One_lost_log_of_two_begins_a_new_one_only_if_the_other_voter_answers()
    {
        Assert.Equal(AdmissionStep.Found, Judge(Empty(0), Log(1) with { Voters = [0, 1] }));
        Assert.Equal(AdmissionStep.Wait, Judge(Empty(0) with { Group = Group, Voters = [0, 1] }));
        Assert.Equal(AdmissionStep.Wait, Judge(Empty(0), Leader(1) with { Voters = [0, 1] }));
    }

    [Fact]
    public void Two_logs_of_three_go_on_although_one_has_not_stored_the_last_voter()
    {
        var outdated = Log(1) with { Voters = [0, 1] };

        Assert.Equal(AdmissionStep.Resume, Judge(outdated, Empty(0), Log(2)));
        Assert.Equal(AdmissionStep.Wait, Judge(Empty(0), outdated, Log(2)));
    }

    [Fact]
    public void The_founders_invitation_is_taken() =>
        Assert.Equal(AdmissionStep.Accept, Admission.Judge(Empty(0), [new Answer(Log(1), HeardBeat: 0, Invites: true)], 3));

    [Fact]
    public void Who_did_not_hear_its_invitation_is_told_again_and_a_later_process_is_not()
    {
        var (invitations, process) = (new Invitations(), Guid.NewGuid());
        invitations.Add([1, 2]);

        Assert.True(invitations.TryTell(1, process));
        Assert.True(invitations.TryTell(1, process));
        Assert.False(invitations.TryTell(1, Guid.NewGuid()));
        Assert.False(invitations.TryTell(0, process));
        Assert.False(invitations.TryTell(2, Guid.Empty));
        Assert.True(invitations.TryTell(2, Guid.NewGuid()));
    }

    private static AdmissionStep Judge(Card self, params Card[] others) => Admission.Judge(self, [.. others.Select(Says)], 3);

    private static Answer Says(Card card) => new(card, HeardBeat: 0, Invites: false);

    private static Card Empty(int seat) => new() { Seat = seat, Standing = Standing.Empty };

    private static Card Log(int seat) => new() { Seat = seat, Standing = Standing.Voting, Group = Group, Voters = [0, 1, 2], Beat = 1 };

    private static Card Leader(int seat) => Log(seat) with { Leads = true };
}
