using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Planning;

namespace PlanetarySurvival.Benchmarks.Planner;

/// <summary>What a leading coordinator computes for a thousand servers: planning rounds, and what the agreed state costs to change.</summary>
internal static class PlannerFigures
{
    private const int Servers = 1_000;
    private const int Regions = 20_000;
    private const int Players = 50_000;
    private const int Rounds = 200;
    private const int Silent = 50;

    public static int Run()
    {
        // The second time counts: the first compiles.
        _ = new LargeMesh(Servers, Regions / 10, Players);
        Console.WriteLine($"{Servers} servers, {Regions} regions, {Players} players; milliseconds of thread time");
        var mesh = new LargeMesh(Servers, Regions, Players);
        Console.WriteLine($"{"all servers register",-46}  {mesh.RegisteredMillis,8:0.0}");
        Console.WriteLine($"{$"all regions are assigned, in {mesh.FillingRounds} rounds",-46}  {mesh.FilledMillis,8:0.0}");

        mesh.Settle();
        PrintRounds("a round with moving players", mesh, _ => mesh.Walk());
        PrintRounds("a round after a server crash", mesh, round => mesh.Kill(round));
        Console.WriteLine($"{"applying a server crash",-46}  {Millis(() => mesh.State.Apply(mesh.Death(Rounds))),8:0.0}");

        mesh.Silence(Silent);
        PrintRounds($"a round after {Silent} servers stop responding", mesh, _ => mesh.Walk(), rounds: 20);
        return 0;
    }

    /// <summary>That many simulated days of players who go about in crowds.</summary>
    public static int RunDays(int days)
    {
        var crowds = new MovingCrowds(seed: 1);
        crowds.Pass(TimeSpan.FromDays(days));
        Console.WriteLine(crowds);
        return 0;
    }

    /// <summary>The processor time of this thread for something.</summary>
    internal static double Millis(Action act)
    {
        var before = ThreadClock.Nanos;
        act();
        return (ThreadClock.Nanos - before) / 1e6;
    }

    private static void PrintRounds(string what, LargeMesh mesh, Action<int> before, int rounds = Rounds)
    {
        var (millis, commands) = (new List<double>(rounds), 0);
        for (var round = 0; round < rounds; round++)
        {
            before(round);
            IReadOnlyList<MeshCommand> plan = [];
            millis.Add(Millis(() => plan = MeshPlanner.Plan(mesh.State, mesh.Reports, mesh.Rules, mesh.Now)));
            commands += plan.Count;
            mesh.Carry(plan);
        }

        millis.Sort();
        Console.WriteLine(FormattableString.Invariant(
            $"{what,-46}  {millis[rounds / 2],8:0.0}  p99 {millis[rounds * 99 / 100],6:0.0}  worst {millis[^1],6:0.0}") +
            FormattableString.Invariant($"  commands per round {commands / (double)rounds:0.0}"));
    }
}
