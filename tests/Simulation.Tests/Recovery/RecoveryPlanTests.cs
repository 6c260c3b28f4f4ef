using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Tests.Recovery;

public sealed class RecoveryPlanTests
{
    [Theory]
    [InlineData(JournalUse.Helps, null)]
    [InlineData(JournalUse.Needed, ClosureReason.JournalUnavailable)]
    public void A_server_that_does_not_answer_is_asked_once_for_all_parts_of_a_region(JournalUse lastPart, ClosureReason? closure)
    {
        var region = new RegionId(0, 0, 4, 0);
        var notes = Enumerable.Range(0, 8).ToDictionary(region.Child, i => new JournalNote(2, 1, "away", i == 7 ? lastPart : JournalUse.Helps));
        var plan = new RecoveryPlan(new RegionLoad(region, 3, SaveOutcome.Committed, false, [], []) { Notes = notes }, new Planet(7, 9000));

        var asked = 0;
        foreach (var read in plan.Reads())
        {
            read.Unavailable();
            asked++;
        }

        Assert.Equal((1, closure), (asked, plan.Result().Closure?.Reason));
    }
}
