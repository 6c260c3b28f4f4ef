using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>This changes the process's search path, so it runs alone.</summary>
[Collection(typeof(ContainerSpecificationTests))]
public sealed partial class GrafanaStartTests
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task Grafana_is_told_all_that_its_provisioning_asks_for()
    {
        SystemPart.RequireLinux();
        SystemPart.Require(SystemPart.Find("prometheus") is not null && SystemPart.Find("prometheus-alertmanager") is not null, "Prometheus with AlertManager");
        var data = Directory.CreateTempSubdirectory("apphost-tests-").FullName;
        var home = Path.Combine(data, "installed");
        Write(Path.Combine(home, "conf", "defaults.ini"), "");
        Write(Path.Combine(home, "bin", "grafana"), "#!/bin/sh\n{ env; echo \"ARGUMENTS=$*\"; } >part && mv part told && exec sleep infinity\n");
        var path = Environment.GetEnvironmentVariable("PATH");
        Environment.SetEnvironmentVariable("PATH", $"{home}/bin{Path.PathSeparator}{path}");
        try
        {
            await using var builder = await AppHostTests.CreateAsync(data, "--monitoring=true");
            AppHostTests.KeepOnly(builder, "grafana");
            await using var application = await builder.BuildAsync();
            await application.StartAsync();

            var told = Path.Combine(data, "world", "grafana", "told");
            await Wait.UntilAsync(() => File.Exists(told), "Grafana starts");
            var variables = File.ReadAllLines(told);
            Assert.Contains($"ARGUMENTS=server --homepath {home}", variables);
            var provisioning = SourceRoot.Find("deploy", "monitoring", "grafana", "provisioning");
            var files = Directory.GetFiles(provisioning, "*.yml", SearchOption.AllDirectories);
            var asked = files.SelectMany(file => Variable().Matches(File.ReadAllText(file))).Select(match => match.Groups[1].Value).ToList();
            Assert.Equal(3, asked.Count);
            Assert.All(asked, name => Assert.Contains(variables, line => line.Split('=', 2) is [var given, { Length: > 0 }] && given == name));
        }
        finally
        {
            Environment.SetEnvironmentVariable("PATH", path);
        }

        Directory.Delete(data, recursive: true);
    }

    private static void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    [GeneratedRegex(@"\$([A-Z_]+)")]
    private static partial Regex Variable();
}
