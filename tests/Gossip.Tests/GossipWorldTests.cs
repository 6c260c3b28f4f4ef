using PlanetarySurvival.Gossip.Membership;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>What the protocol promises, on a simulated clock and network.</summary>
public sealed class GossipWorldTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(250);

    public static TheoryData<int, int> Sizes => Soak.Or<TheoryData<int, int>>([(2, 1), (8, 2), (60, 5)], [(2, 1), (8, 2), (60, 5), (200, 15)]);

    [Theory]
    [MemberData(nameof(Sizes))]
    public void All_that_begin_at_once_know_each_other_soon(int size, int secondsMax)
    {
        var world = new GossipWorld(seed: 1, size) { Loss = 0.02 };

        Assert.InRange(UntilAgreed(world), TimeSpan.Zero, TimeSpan.FromSeconds(secondsMax));
    }

    [Fact]
    public void Whatever_storm_there_was_all_see_who_is_there_after_it_and_nobody_was_given_up_without_time_to_object()
    {
        var problems = Enumerable.Range(1, Soak.Or(6, 16)).Select(seed => new GossipStorm(seed).Run(stormSeconds: 30, calmSeconds: 60)).OfType<string>();

        Assert.Empty(problems);
    }

    [Fact]
    public void A_death_is_suspected_within_seconds_and_then_known_to_all()
    {
        for (var seed = 1; seed <= Soak.Or(4, 8); seed++)
        {
            var world = Settled(seed, size: 7 * seed, loss: 0.05);
            var victim = world.Machines[^1];
            var killedAt = world.Now;
            world.Kill(victim);
            UntilAgreed(world);

            var suspected = world.Sightings.First(sighting => sighting.Incarnation == victim.Incarnation && sighting.State != GossipState.Alive).At - killedAt;
            output.WriteLine($"{world.Machines.Count} members: suspected after {suspected}, dead for all after {world.Now - killedAt}");
            Assert.True(suspected < TimeSpan.FromSeconds(5), $"seed {seed}: suspected after {suspected}");
            Assert.True(world.Now - killedAt < TimeSpan.FromSeconds(12), $"seed {seed}: known to all after {world.Now - killedAt}");
        }
    }

    [Fact]
    public void Members_without_news_sleep_until_their_next_probe()
    {
        var world = Settled(seed: 2, size: 6);
        var sleeps = new List<TimeSpan>();

        for (var i = 0; i < 20; i++)
        {
            world.Run(Step);
            sleeps.AddRange(world.Machines.Select(machine => machine.Node!.NextTickAfter));
        }

        Assert.InRange(sleeps.Order().ElementAt(sleeps.Count / 2), 4 * new GossipRules().CallInterval, new GossipRules().Period);
        Assert.Empty(world.Sightings);
    }

    [Fact]
    public void Who_was_stopped_for_long_objects_and_is_alive_again()
    {
        var world = Settled(seed: 3, size: 12);
        var sleeper = world.Machines[5];

        world.Pause(sleeper, TimeSpan.FromSeconds(15));
        world.Run(TimeSpan.FromSeconds(14));
        Assert.All(world.Machines.Except([sleeper]), machine => Assert.Equal(GossipState.Dead, machine.Said[sleeper.Incarnation].State));

        world.Run(TimeSpan.FromSeconds(1));
        Assert.InRange(UntilAgreed(world), TimeSpan.Zero, TimeSpan.FromSeconds(15));
        // It did not take its own sleep for the death of all others.
        Assert.DoesNotContain(world.Sightings, sighting => sighting.By == sleeper && sighting.State != GossipState.Alive);
    }

    [Fact]
    public void Halves_that_lost_each_other_find_together_again()
    {
        var world = Settled(seed: 4, size: 20);

        world.IsCut = (from, to) => from.Index < 8 != to.Index < 8;
        world.Run(TimeSpan.FromSeconds(40));
        Assert.Equal(GossipState.Dead, world.Machines[0].Said[world.Machines[19].Incarnation].State);

        world.IsCut = (_, _) => false;
        Assert.InRange(UntilAgreed(world), TimeSpan.Zero, TimeSpan.FromSeconds(20));
    }

    [Fact]
    public void A_goodbye_is_heard_at_once_and_nobody_is_suspected()
    {
        var world = Settled(seed: 5, size: 40);

        world.Leave(world.Machines[7]);

        Assert.InRange(UntilAgreed(world), TimeSpan.Zero, TimeSpan.FromSeconds(1.5));
        Assert.DoesNotContain(world.Sightings, sighting => sighting.State is GossipState.Suspect or GossipState.Dead);
    }

    [Fact]
    public void Who_begins_at_an_address_tells_that_the_former_process_there_is_gone()
    {
        var world = Settled(seed: 6, size: 10);
        var former = world.Machines[4].Incarnation;

        world.Start(world.Machines[4]);

        Assert.InRange(UntilAgreed(world), TimeSpan.Zero, TimeSpan.FromSeconds(1.5));
        Assert.Equal(GossipState.Left, world.Machines[0].Said[former].State);
    }

    [Fact]
    public void The_dead_are_forgotten_and_do_not_come_back_by_hearsay()
    {
        var rules = new GossipRules { ForgetAfter = TimeSpan.FromSeconds(20) };
        var world = new GossipWorld(seed: 7, size: 10, rules);
        world.Run(TimeSpan.FromSeconds(5));

        world.Kill(world.Machines[9]);
        world.Run(TimeSpan.FromSeconds(40));
        Assert.All(world.Machines.SkipLast(1), machine => Assert.Equal(9, machine.Node!.Members.Count));

        world.Run(TimeSpan.FromSeconds(30));
        Assert.All(world.Machines.SkipLast(1), machine => Assert.Equal(9, machine.Node!.Members.Count));
    }

    [Fact]
    public void Overloaded_processes_that_know_it_accuse_others_less_than_half_as_often()
    {
        var knowing = Suspicions(new GossipRules());
        // The time in which it did not run counts against the others, and no failure is one's own.
        var blind = Suspicions(new GossipRules { CallInterval = TimeSpan.FromHours(1), HealthMax = 0 });

        output.WriteLine($"suspected without reason: {knowing}, without that knowledge {blind}");
        Assert.InRange(2 * knowing, 0, blind);

        static int Suspicions(GossipRules rules)
        {
            var stress = new GossipStress(seed: 2, size: 8, loss: 0.1, loaded: 0.5, rules);
            stress.Run(TimeSpan.FromMinutes(10));
            return stress.FalseSuspicions;
        }
    }

    [Fact]
    public void Half_an_hour_of_overload_and_kills_without_one_false_death()
    {
        var stress = new GossipStress(seed: 1, size: 8, loss: 0.02, loaded: 0.2);
        stress.Run(TimeSpan.FromMinutes(30));

        Assert.Equal(0, stress.FalseDeaths);
        Assert.True(stress.FalseSuspicions > 100, "it was too quiet to show anything");
        Assert.All(stress.Deaths, death => Assert.NotNull(death.KnownToAll));
    }

    private static GossipWorld Settled(int seed, int size, double loss = 0, GossipRules? rules = null)
    {
        var world = new GossipWorld(seed, size, rules) { Loss = loss };
        UntilAgreed(world);
        world.Run(TimeSpan.FromSeconds(5));
        world.Sightings.Clear();
        return world;
    }

    /// <summary>Runs until all agree, a minute at most, and says how long that took.</summary>
    private static TimeSpan UntilAgreed(GossipWorld world)
    {
        var since = world.Now;
        while (world.Disagreement() is not null && world.Now - since < TimeSpan.FromMinutes(1))
            world.Run(Step);

        return world.Now - since;
    }
}
