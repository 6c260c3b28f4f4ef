using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Follows "Write your game" in an empty folder, with the packages of this build.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed partial class TemplateTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("game template ").FullName;
    private readonly PackageFeed _feed;

    public TemplateTests() => _feed = new(Path.Combine(_folder, "packages"));

    private string Game => Path.Combine(_folder, "farm");

    [Fact]
    public async Task The_guide_adds_a_rule_to_a_new_game_which_passes_its_tests_and_runs_in_the_AppHost_of_a_studio()
    {
        await CreateAsync();
        FollowGuide(await File.ReadAllTextAsync(SourceRoot.Find("docs", "game.md")));
        StudioProjects.AddTo(Game);
        await Dotnet.RunAsync(Game, "build", "-warnaserror");
        var rules = await File.ReadAllBytesAsync(Path.Combine(Game, "Server/bin/Debug/net10.0/Game.Rules.dll"));
        Assert.True(rules.AsSpan().IndexOf("HandlerGuard"u8) > 0, "The game's handlers have no guards.");
        await ChildProcess.RunAsync(Game, ["dotnet", "test", "--no-build"]);
        Assert.False(Directory.Exists(Path.Combine(Game, ".data", "world")), "A test has opened the developer's world.");
        await ChildProcess.RunAsync(Game, [.. Run("Studio"), "--publisher", "kubernetes", "--output-path", "chart"]);
        Assert.True(File.Exists(Path.Combine(Game, "chart", "charts", "platform", "files", "monitoring", "alerts.yml")));

        await using var database = await PostgresServer.StartAsync();
        var shopPort = FreePorts.Next();
        await using var mesh = ChildProcess.Start(Game,
        [
            .. Run("Studio"), "--shop-port", $"{shopPort}", $"--ConnectionStrings:sql={database.ConnectionString}",
            "--MeshHost:Ports=free", "--MeshHost:Servers=2", "--MeshHost:Monitoring=false",
        ]);
        try
        {
            await Wait.UntilAsync(() => mesh.HasExited || GatewayLine().IsMatch(mesh.Output), "the mesh is up", TimeSpan.FromMinutes(4));
            Assert.False(mesh.HasExited, mesh.Output);
            await using var client = ChildProcess.Start(Game, [.. Run("Client"), GatewayLine().Match(mesh.Output).Groups[1].Value]);
            await client.WaitForExitAsync(TimeSpan.FromMinutes(2));

            Assert.Matches(@"(?s)Cold: [6-9] degrees.*Cold: 0 degrees.*Left\.", client.Output);
            using var http = new HttpClient();
            Assert.Equal("Created", await http.GetStringAsync($"http://localhost:{shopPort}/buy"));
            Assert.False(Directory.Exists(Path.Combine(Game, ".data", "world")), "The mesh has started a database of its own.");
        }
        finally
        {
            await mesh.TerminateAsync(TimeSpan.FromMinutes(2));
        }
    }

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _feed.Dispose();
    }

    private static string[] Run(string project) => ["dotnet", $"{project}/bin/Debug/net10.0/Game.{project}.dll"];

    private async Task CreateAsync()
    {
        string[] hive = ["--debug:custom-hive", Path.Combine(_folder, "templates")];
        await _feed.FillAsync();
        await ChildProcess.RunAsync(
            _feed.Folder, ["dotnet", "new", "install", $"./PlanetarySurvival.Templates.{_feed.Version}.nupkg", .. hive]);
        await ChildProcess.RunAsync(Directory.CreateDirectory(Game).FullName, ["dotnet", "new", "planetary-game", .. hive]);
    }

    // Each block of code belongs to the file that the text named last.
    private void FollowGuide(string guide)
    {
        var file = "";
        foreach (Match step in FileOrBlock().Matches(guide))
        {
            var lines = step.Groups["code"].Value.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (step.Groups["file"].Success)
            {
                file = Path.Combine(Game, step.Groups["file"].Value);
            }
            else if (step.Groups["kind"].Value == "csharp")
            {
                File.WriteAllLines(file, lines);
            }
            else
            {
                var text = File.ReadAllText(file);
                Assert.Contains(Without('+'), text, StringComparison.Ordinal);
                File.WriteAllText(file, text.Replace(Without('+'), Without('-'), StringComparison.Ordinal));
            }

            string Without(char mark) => string.Join('\n', lines.Where(line => line[0] != mark).Select(line => line[1..]));
        }
    }

    [GeneratedRegex(@"`(?<file>\w+/\w+\.(?:cs|json))`|```(?<kind>csharp|diff)\n(?<code>.*?)```", RegexOptions.Singleline)]
    private static partial Regex FileOrBlock();

    [GeneratedRegex(@"Gateway +(http://\S+) ")]
    private static partial Regex GatewayLine();
}
