using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Benchmarks.Creatures;

/// <summary>
/// The whole tick of one server with a replica, with and without waiting timers, and then with all of them overdue by a week. The two
/// servers have the same regions and outcrops, and take turns of a second.
/// </summary>
internal static class TimerFigures
{
    private const int Second = ProtocolLimits.TickRate;
    private const int Timers = 100_000;
    private const int Regions = 25;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();

    public static int Run()
    {
        var places = Enumerable.Range(0, Regions).Select(i => GameRig.Beside(i % 5 * 2000 - 3900, i / 5 * 2000 - 3900)).ToArray();
        var outcrops = places.Select((place, i) => GameRig.Entity(Game, Outcrops.Type, (ulong)i + 1, place)).ToArray();
        var timers = Enumerable.Range(0, Timers).Select(i => Timer(outcrops[i % Regions], i));
        GameRig[] rigs = [new(Game, outcrops), new(Game, outcrops.Concat(timers))];
        List<double>[] ticks = [[], []];
        for (var turn = -2 * 30; turn < 2 * 60; turn++)
            ticks[turn & 1].AddRange(Run(rigs[turn & 1], Second).Where(_ => turn >= 0));

        // The first timers compile the handler's code, as in any server that has run for a while.
        var (rig, catchUp) = (rigs[1], new List<double>());
        rig.Later = TimeSpan.FromHours(1) - TimeSpan.FromSeconds(90);
        Run(rig, 2 * Second);
        rig.Later = TimeSpan.FromDays(7);
        while (rig.Owner.Regions.Exists(region => region.Bodiless.Timers.Count > 0))
            catchUp.AddRange(Run(rig, 1));
        catchUp.Sort();

        return Figure.Print(
        [
            new("empty tick, mean, us", ticks[0].Average()),
            new("with 100,000 waiting timers, mean, us", ticks[1].Average()),
            new("ratio of the means", ticks[1].Average() / ticks[0].Average(), Max: 1.1),
            new("ratio of the medians", Median(ticks[1]) / Median(ticks[0]), Max: 1.1),
            new("after a week: seconds until all have fired", (double)catchUp.Count / Second),
            new("after a week: median tick, share of its period", Median(catchUp) * Second / 1e6),
            new("after a week: longest tick, share of its period", catchUp[^1] * Second / 1e6, Max: 1),
        ]);
    }

    private static EntityRecord Timer(in EntityRecord outcrop, int index)
    {
        var address = EntityAddress.Of(outcrop.Body.Id, outcrop.Body.Place);
        var dueAt = GameRig.Start.AddHours(1).ToUnixTimeMilliseconds() + index;
        return Stored.Timer(1000 + index, Layout.Of<Regrow>(Layout.Roles.Message).Number, address, address.Place, dueAt);
    }

    private static List<double> Run(GameRig rig, int ticks)
    {
        var times = new List<double>();
        for (var i = 0; i < ticks; i++)
        {
            rig.Run(1);
            times.Add(rig.LastTick.Time.TotalMicroseconds);
        }

        return times;
    }

    private static double Median(List<double> values) => values.Order().ElementAt(values.Count / 2);
}
