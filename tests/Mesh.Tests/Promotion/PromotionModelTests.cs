namespace PlanetarySurvival.Mesh_Tests.Promotion;

public sealed class PromotionModelTests(ITestOutputHelper output)
{
    [Fact]
    public void A_promotion_that_does_not_wait_for_the_lease_loses_and_doubles_nothing()
    {
        var (states, violation) = new PromotionModel(Weakening.None).Check();

        output.WriteLine($"{states} states");
        Assert.Null(violation);
    }

    [Theory]
    [InlineData(Weakening.FormerOwnerIsForgotten, "a durable entry is lost")]
    [InlineData(Weakening.JournalAlone, "a durable entry is lost")]
    [InlineData(Weakening.ReplicaAnswersOn, "a durable entry is lost")]
    [InlineData(Weakening.ColdOpensAtOnce, "a durable entry is lost")]
    [InlineData(Weakening.SaveAhead, "a durable entry is lost")]
    [InlineData(Weakening.SaveWithoutToken, "A overwrites a later checkpoint")]
    [InlineData(Weakening.UnsyncedIsPromoted, "a durable entry is lost")]
    [InlineData(Weakening.StopHidesPromotion, "a durable entry is lost")]
    [InlineData(Weakening.CommitAhead, "X is doubled")]
    [InlineData(Weakening.AnswerAhead, "Y is lost")]
    [InlineData(Weakening.RefusalIsForgotten, "X is doubled")]
    [InlineData(Weakening.ReshapedWhileListed, "a durable entry is lost")]
    [InlineData(Weakening.NextReplicaIsNotAwaited, "a durable entry is lost")]
    [InlineData(Weakening.ReplicaIsLeftEarly, "a durable entry is lost")]
    internal void Without_one_of_its_rules_it_does(Weakening weakening, string expected)
    {
        var (_, violation) = new PromotionModel(weakening).Check();

        output.WriteLine(violation ?? "");
        Assert.StartsWith(expected, violation);
    }
}
