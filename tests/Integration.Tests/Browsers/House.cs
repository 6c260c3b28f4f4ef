using Microsoft.Playwright;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>Builds two storeys in the browser, on a real mesh. Places are metres right, up and forward from the first foundation.</summary>
internal sealed class House(MeshApplication mesh, IPage page, string name)
{
    /// <summary>Level ground without trees, which is safe from crawlers.</summary>
    private const double SiteX = 54, SiteZ = -90;

    private static readonly (string Kind, int X, int Z)[] Sides =
    [
        ("doorway", 0, -2), ("window", 4, -2), ("wall", 6, 0), ("window", 6, 4), ("wall", 4, 6), ("wall", 0, 6), ("window", -2, 4), ("wall", -2, 0),
    ];

    private readonly PlayPage _player = new(page);
    private double[] _grid = [];

    /// <summary>An operator grants the wood of all trees but one, and teleports the player instead of its walks.</summary>
    public async Task BuildAsync()
    {
        await mesh.OpsAsync("give", name, "100 wood", "--key", "timber", "--wait", "0");
        await GoAsync(Ground(SiteX, SiteZ - 3.5));
        await LayFoundationsAsync();
        await FellTreeAsync();
        await BuildStoreysAsync();
    }

    /// <summary>Ground in the house's region. It is high enough above that region's lower boundary for one whole dig.</summary>
    public Task GoToHillAsync() => GoAsync(Ground(5, -82));

    /// <summary>Ground that is far enough below a boundary to dig down to the stone.</summary>
    public Task GoToHollowAsync() => GoAsync(Ground(60, -112));

    public Task GoUpstairsAsync() => GoAsync(2, 3, 2.5);

    /// <summary>Checks that the player stands upstairs in the whole house, and has the rest of the wood.</summary>
    public async Task AssertWholeAsync()
    {
        Assert.InRange(MetresTo(await _player.RestAsync(), 2, 3, 2.5), 0, 0.1);
        await Expect(page.Locator("#slots li", new() { HasText = " wood" }).First).ToContainTextAsync("\n11");
        foreach (var (kind, count) in ((string, int)[])[("foundation", 4), ("wall", 7), ("window", 8), ("floor", 3), ("roof", 4)])
            await Wait.UntilAsync(async () => (await _player.SceneryAsync(kind)).Length == count, $"the house has each {kind}");
    }

    private static double[] Ground(double x, double z)
    {
        var place = Spawn.At(x, z).Place.RelativeTo(default);
        return [place.X, place.Y, -place.Z];
    }

    private async Task LayFoundationsAsync()
    {
        await Expect(page.Locator("#slots")).ToContainTextAsync("foundation");
        await _player.SelectAsync("foundation");
        var ground = Ground(SiteX, SiteZ);
        await _player.LookAtAsync(ground);
        await _player.RestAsync();
        await Wait.UntilAsync(
            async () => (_grid = await _player.PreviewAsync()) is [var x, _, var z, ..]
                && Math.Abs(x - ground[0]) + Math.Abs(z - ground[2]) < 0.2,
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
        await Expect(page.Locator("#target")).ToContainTextAsync("pine");
        await page.Keyboard.PressAsync("x");
        await Expect(page.Locator("#lines")).ToContainTextAsync("Harvest: gained 24 wood");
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

        await GoUpstairsAsync();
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
        await page.Keyboard.PressAsync("c");
        await Wait.UntilAsync(async () => (await _player.SceneryAsync(kind)).Length > count, $"the {kind} at {x}, {y}, {z} is built");
    }

    private Task GoAsync(double x, double y, double z) => GoAsync(At(x, y + 0.1, z));

    private async Task GoAsync(double[] place)
    {
        await mesh.OpsAsync("teleport", name, WorldPosition.FromMetres(place[0], place[1], -place[2]).ToString());
        await Wait.UntilAsync(
            async () => await _player.FeetAsync() is var feet && Math.Abs(feet[0] - place[0]) + Math.Abs(feet[2] - place[2]) < 0.3, "the player is there");
        await _player.RestAsync();
    }

    private double[] At(double x, double y, double z) =>
        [.. Enumerable.Range(0, 3).Select(i => _grid[i] + x * _grid[3 + i] + y * _grid[6 + i] - z * _grid[9 + i])];

    private double MetresTo(double[] place, double x, double y, double z) =>
        Math.Sqrt(At(x, y, z).Zip(place).Sum(pair => (pair.First - pair.Second) * (pair.First - pair.Second)));
}
