using System.Xml.Linq;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Everything states the version of <c>Directory.Build.props</c>.</summary>
public sealed class VersionTests
{
    private static readonly string Version = XDocument.Load(SourceRoot.Find("Directory.Build.props")).Descendants("Version").Single().Value;

    [Theory]
    [InlineData("PlanetarySurvival.AppHost")]
    [InlineData("GameServer")]
    [InlineData("MeshCoordinator")]
    [InlineData("Gateway")]
    [InlineData("Ops")]
    public async Task A_program_prints_it_and_ends(string program)
    {
        var framework = new DirectoryInfo(AppContext.BaseDirectory);
        var assembly = SourceRoot.Find(program, "bin", framework.Parent!.Name, framework.Name, $"{program}.dll");

        await using var process = ChildProcess.Start(Path.GetTempPath(), ["dotnet", assembly, "--version"]);
        await process.WaitForExitAsync(Wait.Limit);

        Assert.Equal((0, Version), (process.ExitCode, process.Output.Trim()));
    }

    [Theory]
    [InlineData("Chart.yaml", "version: \"{0}\"")]
    [InlineData("Chart.yaml", "appVersion: \"{0}\"")]
    [InlineData("charts/platform/Chart.yaml", "version: {0}")]
    public void The_chart_has_it(string file, string line) =>
        Assert.Contains(line.Replace("{0}", Version, StringComparison.Ordinal), File.ReadLines(SourceRoot.Find("deploy", "kubernetes", file)));
}
