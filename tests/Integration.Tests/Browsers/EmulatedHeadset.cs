using Microsoft.Playwright;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>A Meta Quest 3 in a page, emulated by IWER (Meta's Immersive Web Emulation Runtime).</summary>
internal sealed class EmulatedHeadset(IPage page)
{
    /// <summary>The script that gives a page the device. npm fetches the emulator once.</summary>
    public static async Task<string> ScriptAsync()
    {
        SystemPart.Require(SystemPart.Find("npm") is not null, "npm");
        var folder = SourceRoot.Find("tests", "Integration.Tests", "Browsers", "Headset");
        await ChildProcess.RunAsync(folder, ["npm", "ci", "--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts"]);
        return $$"""
            {{await File.ReadAllTextAsync(Path.Combine(folder, "node_modules", "iwer", "build", "iwer.js"))}};
            window.device = new IWER.XRDevice(IWER.metaQuest3, { stereoEnabled: true });
            device.installRuntime({ forceInstall: true });
            """;
    }

    public Task MoveStickAsync(string hand, double x, double y) =>
        ChangeAsync(FormattableString.Invariant($"device.controllers.{hand}.updateAxes('thumbstick', {x}, {y})"));

    public async Task FlickStickAsync(string hand, double x, double y)
    {
        await MoveStickAsync(hand, x, y);
        await MoveStickAsync(hand, 0, 0);
    }

    public async Task PressAsync(string hand, string button)
    {
        await ChangeAsync($"device.controllers.{hand}.updateButtonValue('{button}', 1)");
        await ChangeAsync($"device.controllers.{hand}.updateButtonValue('{button}', 0)");
    }

    /// <summary>Moves the head and both controllers to the right, by 0.1 m in each frame.</summary>
    public Task StepAsideAsync(double metres) => ChangeAsync(FormattableString.Invariant($$"""
        for (let step = 0; step < {{metres * 10}}; step++) {
          for (const part of [device, device.controllers.left, device.controllers.right]) part.position.x += 0.1;
          await new Promise(done => device.activeSession.requestAnimationFrame(done));
        }
        """));

    public Task TurnHeadAsync(double radians) => ChangeAsync(FormattableString.Invariant(
        $"device.quaternion.set(0, Math.sin({radians / 2}), 0, Math.cos({radians / 2}))"));

    public Task RecentreAsync() => ChangeAsync("device.recenter()");

    /// <summary>Begins to note the view of each frame that is drawn.</summary>
    public Task RecordViewsAsync() => page.EvaluateAsync("""
        async () => {
          const [{ Vector3 }, { camera, scene, shared }] = await Promise.all([import('/three.module.js'), import('/stage.js')]);
          window.views = [];
          scene.onAfterRender = () => views.push([
            ...new Vector3().setFromMatrixPosition(camera.matrixWorld).sub(shared.centre.value),
            ...new Vector3().setFromMatrixColumn(camera.matrixWorld, 2)]);
        }
        """);

    /// <summary>The position and the backward direction of each view since <see cref="RecordViewsAsync"/>.</summary>
    public Task<double[][]> ViewsAsync() => page.EvaluateAsync<double[][]>("views");

    /// <summary>Points the right controller at the ground ahead.</summary>
    public Task PointDownAsync() => ChangeAsync("device.controllers.right.quaternion.set(-Math.sin(0.4), 0, 0, Math.cos(0.4))");

    // The page reads the device once in each of the session's frames.
    private Task ChangeAsync(string statement) => page.EvaluateAsync($$"""
        async () => {
          {{statement}};
          for (let i = 0; i < 3; i++) await new Promise(done => device.activeSession.requestAnimationFrame(done));
        }
        """);
}
