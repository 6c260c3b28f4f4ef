using System.Text.Json;
using Microsoft.Playwright;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>
/// Plays the page of <c>samples/Play</c> with keys and the mouse, and reads its scene. Positions are metres from the planet's centre along the axes of
/// three.js. Unless the player aims at a crawler, forward is -z.
/// </summary>
internal sealed class PlayPage(IPage page)
{
    /// <summary>
    /// Without a GPU, drawing every frame takes all cores. With this script the page updates its scene up to 20 times a second, but only
    /// every 60th frame is rasterized.
    /// </summary>
    public const string FewFrames = """
        {
          const [gl, request] = [WebGL2RenderingContext.prototype, requestAnimationFrame];
          let frames = 0;
          for (const name of ['clear', 'drawArrays', 'drawElements', 'drawArraysInstanced', 'drawElementsInstanced']) {
            const draw = gl[name];
            gl[name] = function (...values) {
              if (name === 'clear') frames++;
              if (frames % 60 === 1) draw.apply(this, values);
            };
          }
          window.requestAnimationFrame = frame => setTimeout(() => request(frame), 40);
          window.cancelAnimationFrame = timer => clearTimeout(timer);
        }
        """;

    private const string Modules = """
        const [{ Raycaster, Vector3 }, { camera, horizon, rig, shared }, { ground }, { avatars, bodies }, { turn }, scenery] =
          await Promise.all(['three.module', 'stage', 'terrain', 'figures', 'keyboard', 'scenery'].map(name => import(`/${name}.js`)));
        const centre = shared.centre.value, feet = horizon.position.clone().sub(centre);
        """;

    /// <summary>Opens the page as a player whose account has <see cref="Walker.Password"/>.</summary>
    public static Task<Visit> OpenAsync(ITestMesh mesh, IBrowser browser, string name, int width, int height) =>
        OpenAsync(mesh.Play, browser, name, width, height);

    public static Task<Visit> OpenAsync(Uri address, IBrowser browser, string name, int width, int height, string script = "")
    {
        var stored = new { origin = address.GetLeftPart(UriPartial.Authority), localStorage = new[] { new { name = "password", value = Walker.Password } } };
        return Visit.OpenAsync(
            browser, new Uri(address, $"/?quality=low&name={name}"),
            new() { ViewportSize = new() { Width = width, Height = height }, StorageState = JsonSerializer.Serialize(new { origins = new[] { stored } }) },
            FewFrames + script);
    }

    public async Task<string> TextAsync(string selector) => await page.Locator(selector).TextContentAsync() ?? "";

    /// <summary>The button of a panel, in the row that has a text.</summary>
    public ILocator Button(string panel, string row, string label) =>
        page.Locator($"{panel} p", new() { HasText = row }).GetByRole(AriaRole.Button, new() { Name = label, Exact = true });

    public Task UntilDrawnAsync() => Expect(page.Locator("#view")).ToHaveAttributeAsync("aria-busy", "false");

    public Task<double[]> FeetAsync() => ReadAsync<double[]>("feet.toArray()");

    public Task<double[]> PlayAreaAsync() => ReadAsync<double[]>("rig.getWorldPosition(new Vector3()).sub(centre).toArray()");

    public Task<string[]> DrawnNamesAsync() => ReadAsync<string[]>("[...avatars.values()].map(avatar => avatar.label?.name ?? '')");

    /// <summary>The height of the first name tag, in the pixels that are drawn.</summary>
    public Task<double> NameTagPixelsAsync() =>
        ReadAsync<double>("[...avatars.values()][0].label.scale.y * camera.projectionMatrix.elements[5] * view.height / 2");

    /// <summary>Turns to the nearest entity that has a label. True if the page showed one of this type as the target before that.</summary>
    public Task<bool> AimAtEntityAsync(string type) => AimAsync("label", type);

    /// <summary>Where the nearest entity with a label is; empty if there is none.</summary>
    public Task<double[]> NearestEntityAsync() => ReadAsync<double[]>("""
        [...bodies.values()].filter(one => one.label).map(one => one.position.clone().sub(centre))
          .sort((a, b) => a.distanceTo(feet) - b.distanceTo(feet))[0]?.toArray() ?? []
        """);

    public Task<int[]> CrawlerHealthsAsync() => ReadAsync<int[]>("[...bodies.values()].map(one => one.health).filter(Boolean)");

    /// <summary>Turns to the nearest crawler. True if the page showed one as the target before that.</summary>
    public Task<bool> AimAtCrawlerAsync() => AimAsync("health", "crawler");

    /// <summary>Turns the eyes to a place.</summary>
    public Task LookAtAsync(double[] place) => ReadAsync<double>(
        """
        (way => (turn(Math.atan2(-way.x, -way.z), Math.atan2(way.y, Math.hypot(way.x, way.z)) - camera.rotation.x), 0))(
          rig.worldToLocal(new Vector3(...at).add(centre)).sub(camera.position))
        """, place);

    /// <summary>The feet of the drawn plants or pieces of one kind, nearest first.</summary>
    public async Task<double[][]> SceneryAsync(string kind) => JsonSerializer.Deserialize<double[][]>(await ReadAsync<string>(
        """
        JSON.stringify(scenery.batches.children.filter(mesh => mesh.name === at)
          .flatMap(mesh => Array.from({ length: mesh.count }, (_, i) =>
            new Vector3().fromArray(mesh.instanceMatrix.array, 16 * i + 12).add(mesh.position).sub(centre)))
          .sort((a, b) => a.distanceTo(feet) - b.distanceTo(feet)).map(place => place.toArray()))
        """, kind))!;

    /// <summary>The foot of the preview, and then its three axes; empty unless it is green.</summary>
    public Task<double[]> PreviewAsync() => ReadAsync<double[]>("""
        (({ visible, material, position, matrixWorld: { elements } }) => visible && material.color.g > material.color.r
          ? [...position.clone().sub(centre), ...elements.slice(0, 3), ...elements.slice(4, 7), ...elements.slice(8, 11)] : [])(scenery.preview)
        """);

    /// <summary>Selects the slot of the belt that has this text.</summary>
    public async Task SelectAsync(string text)
    {
        var slot = int.Parse((await page.Locator("#slots li b", new() { HasText = text }).First.TextContentAsync())![..2], null);
        await page.Keyboard.PressAsync($"{Math.Min(slot, 9)}");
        for (; slot > 9; slot--)
            await page.Keyboard.PressAsync("b");
        await Expect(page.Locator("#slots .selected")).ToContainTextAsync(text);
    }

    /// <summary>The y of the terrain mesh above or below a position; NaN if there is none.</summary>
    public Task<double> DrawnGroundAsync(double[] place) => ReadAsync<double>(
        "new Raycaster(new Vector3(...at).add(centre).add({ x: 0, y: 3, z: 0 }), new Vector3(0, -1, 0)).intersectObject(ground)[0]?.point.y - centre.y", place);

    /// <summary>The overlay's arrow in radians clockwise from forward. Without one it is the way to the pole, where the servers meet.</summary>
    public Task<double> WayToBorderAsync() => ReadAsync<double>("arrow.hidden ? Math.atan2(-feet.x, feet.z) : parseFloat(arrow.style.rotate) || 0");

    /// <summary>Runs and jumps along a way, in radians clockwise from forward, until a condition holds.</summary>
    public async Task RunAsync(Func<Task<double>> way, string what, Func<Task<bool>> condition)
    {
        string[] held = [];
        await Wait.UntilAsync(
            async () =>
            {
                var (right, forward) = Math.SinCos(await way());
                var (keys, parts) = ((string[])["Shift", "Space", "KeyD", "KeyA", "KeyW", "KeyS"], (double[])[1, 1, right, -right, forward, -forward]);
                await HoldAsync([.. keys.Where((_, i) => parts[i] > 0.38)]);
                return await condition();
            },
            what);
        await HoldAsync([]);

        async Task HoldAsync(string[] keys)
        {
            foreach (var key in held.Except(keys))
                await page.Keyboard.UpAsync(key);
            foreach (var key in keys.Except(held))
                await page.Keyboard.DownAsync(key);
            held = keys;
        }
    }

    /// <summary>Captures the mouse with a click and looks at the feet.</summary>
    public async Task LookDownAsync()
    {
        await page.Mouse.ClickAsync(320, 250);
        await Wait.UntilAsync(() => ReadAsync<bool>("document.pointerLockElement !== null"), "the mouse is captured");
        await page.Keyboard.DownAsync("ArrowDown");
        await Wait.UntilAsync(() => ReadAsync<bool>("camera.rotation.x <= -1.5"), "the player looks down");
        await page.Keyboard.UpAsync("ArrowDown");
    }

    /// <summary>Waits until the player stands still on complete terrain, and returns where.</summary>
    public async Task<double[]> RestAsync()
    {
        var (place, frames) = (Array.Empty<double>(), 0);
        await Wait.UntilAsync(
            async () =>
            {
                await page.EvaluateAsync("new Promise(requestAnimationFrame)");
                var (before, now) = (place, await FeetAsync());
                (place, frames) = (now, before.Length > 0 && before.Zip(now).All(pair => Math.Abs(pair.First - pair.Second) < 0.002) ? frames + 1 : 0);
                return frames >= 5;
            },
            "the player stands still");
        await UntilDrawnAsync();
        return place;
    }

    private Task<bool> AimAsync(string property, string type) => ReadAsync<bool>($$"""
        (([nearest]) => {
          const way = nearest && rig.worldToLocal(nearest.position.clone()).sub(camera.position);
          if (way) turn(Math.atan2(-way.x, -way.z), Math.atan2(way.y, Math.hypot(way.x, way.z)) - camera.rotation.x);
          return target.textContent.startsWith('{{type}}');
        })([...bodies.values()].filter(one => one.{{property}})
          .sort((a, b) => a.position.distanceTo(horizon.position) - b.position.distanceTo(horizon.position)))
        """);

    private Task<T> ReadAsync<T>(string expression, object? at = null) => page.EvaluateAsync<T>($"async at => {{ {Modules} return {expression}; }}", at);
}
