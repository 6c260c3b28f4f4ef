using System.Globalization;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Crowds;
using PlanetarySurvival.Client;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Crashes;

[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class CrashTests(ITestOutputHelper output)
{
    private const int Bots = 18;

    [Fact]
    public async Task Nothing_acknowledged_is_lost_or_doubled_while_processes_are_killed_or_paused()
    {
        Assert.SkipUnless(SystemPart.IsLinux, "The crash suite needs /proc and signals.");
        PostgresServer.Require();
        var seed = Environment.GetEnvironmentVariable("PLANETARY_CRASH_SEED") is { Length: > 0 } given
            ? int.Parse(given, CultureInfo.InvariantCulture)
            : Soak.Or(1, Random.Shared.Next(1, 100_000));
        output.WriteLine($"PLANETARY_CRASH_SEED={seed} repeats these faults.");

        // The default lease, because a longer one would make the faults easier to survive.
        await using var mesh = new MeshApplication { Lease = null, HasPlay = false };
        await mesh.InitializeAsync();
        await EquipEngineersAsync(mesh);

        // Only here do bots log out and in: the benchmarks measure pauses, which a logout would hide.
        var turns = Soak.IsOn ? Turn.AtRandom(rounds: 4, seed) : Turn.Short(seed);
        var run = await new FaultInjector(output.WriteLine).PlayAsync(mesh, turns, Bots, "--relog", "8", "--litenetlib", "50");

        Assert.True(run.Promises.Print(output.WriteLine), "A promise was broken; the output has the counts.");
        Assert.True(run.Promises.Report.Relogs > 0, "No bot logged out.");
        Assert.True(run.FalseAlarms == 0, "A healthy server was failed over; the output names it.");
        await Wait.UntilAsync(() => ClusterFlows.AreEstablished(mesh), "the programs are connected");
    }

    // Digging for their ore would take most of a short run, and no machine would work during the faults.
    private static async Task EquipEngineersAsync(MeshApplication mesh)
    {
        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        var behaviours = BehaviourMix.Parse(FaultInjector.Behaviours).Deal(Bots);
        foreach (var name in Enumerable.Range(1, Bots).Where(n => behaviours[n - 1] == Behaviour.Automate).Select(n => $"bot-{n}"))
        {
            await gateway.CreateAccountAsync(name, CrowdOptions.PasswordOf(name));
            await (Spawn.At(20, 20) with { Carried = Engineer.Wanted(), Technologies = long.MaxValue }).SaveAsync(mesh, name);
        }
    }
}
