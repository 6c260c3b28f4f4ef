using System.Diagnostics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Sessions;

public sealed class SampleTests : IDisposable
{
    private const int LinesMax = 60;
    private const string CryptoLibrary = "libSystem.Security.Cryptography.Native.OpenSsl.so";

    private readonly string _game = Directory.CreateTempSubdirectory("planetary-game-").FullName;

    public void Dispose() => Directory.Delete(_game, recursive: true);

    [Fact]
    [Trait("Tier", "2")]
    public Task The_sample_walks_digs_and_crosses_a_border_with_only_the_SDK_assemblies() => PlayAsync();

    [Fact]
    [Trait("Tier", "2")]
    public async Task The_sample_plays_under_the_cipher_rules_of_Android_while_datagrams_are_damaged()
    {
        SystemPart.RequireLinux();
        SystemPart.Require(SystemPart.Find("cc") is not null, "cc");
        var runtime = RuntimeEnvironment.GetRuntimeDirectory();
        var source = SourceRoot.Find("tests", "Client.Tests", "Sessions", "android-cipher.c");
        await ChildProcess.RunAsync(
            _game, ["cc", "-shared", "-fPIC", "-o", CryptoLibrary, source, $"-Wl,--no-as-needed,-rpath,{runtime}", runtime + CryptoLibrary, "-ldl"]);

        var output = await PlayAsync("LiteNetLib.dll");

        Assert.Contains("Damaged a tag.", output, StringComparison.Ordinal);
        Assert.Contains("Failed without naming the tag.", output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_README_shows_the_sample_as_it_is_compiled()
    {
        var root = SourceRoot.Find();
        var sample = File.ReadAllText(Path.Combine(root, "samples", "Walk", "Program.cs"));
        Assert.Contains(
            sample, File.ReadAllText(Path.Combine(root, "libraries", "PlanetarySurvival.Client", "README.md")), StringComparison.Ordinal);
        Assert.InRange(sample.Split('\n').Length, 1, LinesMax);
    }

    // Without a deps.json, the runtime takes assemblies and native libraries from the game's folder.
    private async Task<string> PlayAsync(params string[] moreFiles)
    {
        string[] sdk = ["PlanetarySurvival.Client.dll", "PlanetarySurvival.Game.dll", "PlanetarySurvival.World.dll", "PlanetarySurvival.Contracts.dll"];
        foreach (var file in (string[])["Walk.dll", "Walk.runtimeconfig.json", .. sdk, .. moreFiles])
            File.Copy(Path.Combine(AppContext.BaseDirectory, file), Path.Combine(_game, file));

        // The sample runs on the wall clock, and gives up a server that stalls to compile its first ticks.
        using (var warmUp = new Stage())
        {
            await warmUp.PlayAsync();
            warmUp.Run(ProtocolLimits.TickRate);
        }

        using var gateway = new TestGateway(Stage.Player);
        using var east = new TestGameServer("game-server-0", Stage.Player) { Begin = () => TestGameServer.AtSpawn(Stage.Player) };
        using var west = new TestGameServer("game-server-1", Stage.Player);
        gateway.Target = east;
        using var end = new CancellationTokenSource();
        var ticking = Task.Factory.StartNew(() => Tick(east, west, end.Token), TaskCreationOptions.LongRunning);
        try
        {
            await using var sample = ChildProcess.Start(_game, ["dotnet", "Walk.dll", gateway.Address.AbsoluteUri]);
            await Wait.UntilAsync(() => sample.HasExited, $"the sample ends");

            Assert.True(sample.ExitCode == 0, sample.Output);
            Assert.Contains("Playing.", sample.Output, StringComparison.Ordinal);
            Assert.Contains(" on game-server-0.", sample.Output, StringComparison.Ordinal);
            Assert.Matches("ada crossed the border to .* on game-server-1.", sample.Output);
            Assert.Contains("1 transfers, 0 sessions lost", sample.Output, StringComparison.Ordinal);
            Assert.Contains("Left.", sample.Output, StringComparison.Ordinal);
            return sample.Output;
        }
        finally
        {
            await end.CancelAsync();
            await ticking;
        }
    }

    // Two servers, and a border between them. Their clock is the tick, so late ticks are made up for: the keep-alives depend on it.
    private static void Tick(TestGameServer from, TestGameServer to, CancellationToken end)
    {
        var offered = false;
        var clock = Stopwatch.StartNew();
        for (var tick = 1; !end.IsCancellationRequested; tick++)
        {
            from.Tick();
            to.Tick();
            if (from is { Acting: not null, Peer: not null } && !offered)
            {
                from.Offer(to);
                offered = true;
            }

            if (from.Acting is { } player && to.Peer is not null)
                Cross(player, from, to);
            Thread.Sleep((int)Math.Max(0, tick * 1000 / ProtocolLimits.TickRate - clock.ElapsedMilliseconds));
        }
    }

    private static void Cross(TestPlayer player, TestGameServer from, TestGameServer to)
    {
        var region = RegionId.At(WorldPosition.From(player.Region.Origin, player.Body.Position));
        if (region == player.Region)
            return;

        var crossed = player.Copy();
        crossed.Body.Position = WorldPosition.Rebase(player.Body.Position, player.Region.Origin, region.Origin);
        (crossed.Region, crossed.PlayerEpoch) = (region, player.PlayerEpoch + 1);
        from.Acting = null;
        to.TakeOver(crossed);
    }
}
