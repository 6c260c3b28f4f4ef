using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Rule F5 on real processes, whose time of day <c>clock.c</c> shifts. The item drop lasts six hours.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class WrongClockTests : IAsyncDisposable
{
    private static readonly string[] Machines = ["game-server-0", "game-server-1", "mesh-coordinator-0", "gateway", "postgres"];

    private readonly DirectoryInfo _clocks = Directory.CreateTempSubdirectory("planetary-clocks-");
    private readonly FaultyBuilds _builds = new();
    private readonly MeshApplication _mesh;

    public WrongClockTests() => _mesh = new() { Servers = 2, HasOneCoordinator = true, HasPlay = false, Customize = UseClocks };

    [Fact]
    [Trait("Run", "Soak")]
    public async Task No_wrong_clock_deletes_an_item_drop_and_a_long_gap_waits_for_an_operator()
    {
        SystemPart.RequireLinux();
        var source = SourceRoot.Find("tests", "Integration.Tests", "Disasters", "clock.c");
        await ChildProcess.RunAsync(_clocks.FullName, ["cc", "-shared", "-fPIC", "-o", "clock.so", source]);
        SetClocks(hours: 0, Machines);
        await _mesh.InitializeAsync();
        await DropAsync();

        await _mesh.RestartAsync(firstServer: "game-server-0", meanwhile: () => SetClocks(hours: 8, "game-server-0"));
        await AssertDropStaysAsync("one");

        SetClocks(hours: 8, Machines);
        await UntilLoggedAsync(" s ahead of the world", "+28");
        await AssertDropStaysAsync("all");

        await _mesh.RestartAsync(meanwhile: () => SetClocks(hours: 300 * 24, Machines));
        await UntilLoggedAsync("'ops clock confirm'", "+300.0 days");
        await AssertDropStaysAsync("all-at-start");

        Assert.Contains("The world's time went from", await _mesh.OpsAsync("clock", "confirm"));
        Assert.Contains("\"needs_confirmation\": false", await _mesh.OpsAsync("clock", "show", "--json"));
        await AssertDropStaysAsync("confirmed");
    }

    public async ValueTask DisposeAsync()
    {
        await _mesh.DisposeAsync();
        _builds.Dispose();
        _clocks.Delete(recursive: true);
    }

    private async Task DropAsync()
    {
        var carried = new Inventory();
        carried[(int)Material.Iron] = 64;
        await using var walker = await FaultyBuilds.EnterAsync(_mesh, "owner", Spawn.At(200, 200) with { Carried = carried });
        var dropped = await walker.DoAsync(client => client.Drop(client.Feet + new Vector3(0, 0.5f, 1), Material.Iron, 64));
        Assert.Equal(ActionRefusal.None, dropped.Refusal);
        await Wait.UntilAsync(async () => await CountDropsAsync() == 1, "the drop is saved");
    }

    // A visitor's logout saves the region after it has run for many sweeps.
    private async Task AssertDropStaysAsync(string visitor)
    {
        await using (var walker = await FaultyBuilds.EnterAsync(_mesh, visitor, Spawn.At(205, 200)))
            await walker.UntilAsync(client => client.Statistics.InputsSafe > 2 * ProtocolLimits.TickRate, "plays for a while");
        Assert.Equal(1, await CountDropsAsync());
    }

    private async Task<long> CountDropsAsync()
    {
        await using var database = await _mesh.OpenDatabaseAsync();
        await using var count = database.CreateCommand("SELECT count(*) FROM region_lumps WHERE dropped_by IS NOT NULL");
        return (long)(await count.ExecuteScalarAsync())!;
    }

    private Task UntilLoggedAsync(string text, string seconds) => Wait.UntilAsync(
        () => _mesh.LoggedLines("mesh-coordinator").Any(line => line.Contains(text) && line.Contains(seconds)), text);

    private void SetClocks(long hours, params string[] machines)
    {
        // In place, because the programs have the file mapped.
        foreach (var machine in machines)
        {
            using var file = File.OpenWrite(Path.Combine(_clocks.FullName, machine));
            file.Write(BitConverter.GetBytes(hours * 3600));
        }
    }

    private void UseClocks(IDistributedApplicationTestingBuilder builder)
    {
        _builds.Use(builder);
        foreach (var machine in builder.Resources.OfType<IResourceWithEnvironment>().Where(one => Machines.Contains(one.Name)))
        {
            builder.CreateResourceBuilder(machine).WithEnvironment("LD_PRELOAD", Path.Combine(_clocks.FullName, "clock.so"))
                .WithEnvironment("CLOCK_ERROR", Path.Combine(_clocks.FullName, machine.Name));
        }
    }
}
