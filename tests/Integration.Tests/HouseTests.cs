using Microsoft.Playwright;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Building in the browser, on a real mesh. Places are metres right, up and forward from the first foundation.</summary>
[Collection(SharedMesh.Name)]
[TestClass(DisableParallelization = true)]
[Trait("Tier", "2")]
public sealed class HouseTests(MeshApplication mesh, Chromium chromium) : Phase
{
    private const string Name = "carpenter";

    /// <summary>Level ground without trees, which is safe from crawlers and which no other test walks over.</summary>
    private const double SiteX = 54, SiteZ = -90;

    private static readonly (string Kind, int X, int Z)[] Sides =
    [
        ("doorway", 0, -2), ("window", 4, -2), ("wall", 6, 0), ("window", 6, 4), ("wall", 4, 6), ("wall", 0, 6), ("window", -2, 4), ("wall", -2, 0),
    ];

    private IPage _page = null!;
    private PlayPage _player = null!;
    private double[] _grid = [];

    protected override MeshApplication Application => mesh;

    [Fact]
    public async Task A_newcomer_fells_a_tree_and_builds_two_storeys_that_are_still_there_after_the_server_is_killed()
    {
        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(Name, Walker.Password);
        await Spawn.At(SiteX, SiteZ - 3.5).SaveAsync(mesh, Name);
        await mesh.OpsAsync("give", Name, "100 wood", "--key", "timber", "--wait", "0");
        await using var visit = await PlayPage.OpenAsync(mesh, await chromium.GetAsync(), Name, 480, 300);
        (_page, _player) = (visit.Page, new PlayPage(visit.Page));
        await _player.RestAsync();

        await LayFoundationsAsync();
        await FellTreeAsync();
        await BuildStoreysAsync();

        await mesh.UntilAsync(now => now.Regions.All(one => one.Players == 0 || one.Backup is not null), "the region has a replica");
        var server = await _player.TextAsync("#server");
        var killed = mesh.Signal(server, "KILL");
        await Expect(_page.Locator("#changes .failover").First).ToContainTextAsync($"{server} → game-server-", new() { Timeout = 60_000 });

        // A new login has nothing but what the next server sends.
        await _page.ReloadAsync();
        Assert.InRange(MetresTo(await _player.RestAsync(), 2, 3, 2.5), 0, 0.1);
        await Expect(_page.Locator("#slots li", new() { HasText = " wood" }).First).ToContainTextAsync("\n11");
        foreach (var (kind, count) in ((string, int)[])[("foundation", 4), ("wall", 7), ("window", 8), ("floor", 3), ("roof", 4)])
            await Wait.UntilAsync(async () => (await _player.SceneryAsync(kind)).Length == count, $"the house has each {kind}");

        await _page.GotoAsync("about:blank");
        await mesh.UntilHealthyAgainAsync(server, killed);
        await mesh.UntilAsync(now => now.Players == 0 && now.Servers.Count(one => one is { State: "ready", Regions: > 0 }) == 3, "all servers are back");
    }

    private async Task LayFoundationsAsync()
    {
        await Expect(_page.Locator("#slots")).ToContainTextAsync("foundation");
        await _player.SelectAsync("foundation");
        var ground = Spawn.At(SiteX, SiteZ).Place.RelativeTo(default);
        await _player.LookAtAsync([ground.X, ground.Y, -ground.Z]);
        await _player.RestAsync();
        await Wait.UntilAsync(
            async () => (_grid = await _player.PreviewAsync()) is [var x, _, var z, ..] && Math.Abs(x - ground.X) + Math.Abs(z + ground.Z) < 0.2,
            "the foundation fits");
        await PlaceAsync("foundation", 0, 0, 0, aims: false);
        await GoAsync(1.5, 0, 1.5);
        foreach (var (x, z) in ((int, int)[])[(4, 0), (0, 4), (4, 4)])
            await PlaceAsync("foundation", x, 0, z);
    }

    private async Task FellTreeAsync()
    {
        var tree = (await _player.SceneryAsync("pine"))[0];
        await GoAsync([tree[0] + 2, tree[1] + 1, tree[2]]);
        await _player.LookAtAsync([tree[0], tree[1] + 1.5, tree[2]]);
        await Expect(_page.Locator("#target")).ToContainTextAsync("pine");
        await _page.Keyboard.PressAsync("x");
        await Expect(_page.Locator("#lines")).ToContainTextAsync("Harvest: gained 24 wood");
        await Wait.UntilAsync(async () => !(await _player.SceneryAsync("pine"))[0].SequenceEqual(tree), "the tree is gone");
    }

    private async Task BuildStoreysAsync()
    {
        await GoAsync(1.8, 0, 2);
        foreach (var (kind, x, z) in Sides)
            await PlaceAsync(kind, x, 0, z);
        foreach (var (x, z) in ((int, int)[])[(0, 0), (0, 4), (4, 4)])
            await PlaceAsync("floor", x, 3, z);
        await GoAsync(5.4, 0, -1.4);
        await PlaceAsync("stairs", 4, 0, 0, aimZ: 1);

        await GoAsync(2, 3, 2.5);
        foreach (var (i, (_, x, z)) in Sides.Index())
            await PlaceAsync(i is 2 or 4 or 7 ? "wall" : "window", x, 3, z);
        foreach (var (x, z) in ((int, int)[])[(0, 0), (4, 0), (0, 4), (4, 4)])
            await PlaceAsync("roof", x, 6, z);
    }

    // For a side it looks at the wall's middle, and otherwise at the foot.
    private async Task PlaceAsync(string kind, double x, double y, double z, double aimZ = 0, bool aims = true)
    {
        var count = (await _player.SceneryAsync(kind)).Length;
        await _player.SelectAsync($"  {kind}");
        if (aims)
            await _player.LookAtAsync(At(x, y + (x % 4 == 0 && z % 4 == 0 ? 0 : 1.5), z + aimZ));
        await Wait.UntilAsync(
            async () => await _player.PreviewAsync() is [_, ..] preview && MetresTo(preview, x, y, z) < 0.1, $"the {kind} fits at {x}, {y}, {z}");
        await _page.Keyboard.PressAsync("c");
        await Wait.UntilAsync(async () => (await _player.SceneryAsync(kind)).Length > count, $"the {kind} at {x}, {y}, {z} is built");
    }

    private Task GoAsync(double x, double y, double z) => GoAsync(At(x, y + 0.1, z));

    private async Task GoAsync(double[] place)
    {
        await mesh.OpsAsync("teleport", Name, WorldPosition.FromMetres(place[0], place[1], -place[2]).ToString());
        await Wait.UntilAsync(
            async () => await _player.FeetAsync() is var feet && Math.Abs(feet[0] - place[0]) + Math.Abs(feet[2] - place[2]) < 0.3, "the player is there");
        await _player.RestAsync();
    }

    private double[] At(double x, double y, double z) =>
        [.. Enumerable.Range(0, 3).Select(i => _grid[i] + x * _grid[3 + i] + y * _grid[6 + i] - z * _grid[9 + i])];

    private double MetresTo(double[] place, double x, double y, double z) =>
        Math.Sqrt(At(x, y, z).Zip(place).Sum(pair => (pair.First - pair.Second) * (pair.First - pair.Second)));
}
