using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Ports;
using PlanetarySurvival.Hosting.Secrets;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class LaunchTests
{
    [Fact]
    public void A_switch_without_a_value_does_not_swallow_the_next_one() =>
        Assert.Equal(
            ["--fresh=true", "--monitoring=true", "--bots=5", "--ports=free"],
            LaunchArguments.From(["--fresh", "--monitoring", "--bots", "5", "--ports=free"]));

    [Theory]
    [InlineData("--bot")]
    [InlineData("fresh")]
    [InlineData("--bots")]
    public void What_is_not_understood_is_said(string argument) =>
        Assert.Contains(argument, Assert.Throws<DistributedApplicationException>(() => LaunchArguments.From([argument])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(null, "localhost,127.0.0.1")]
    [InlineData(".corp, localhost", ".corp,localhost,127.0.0.1")]
    [InlineData("*", "*")]
    public void This_machine_is_added_to_the_hosts_that_bypass_a_proxy(string? configured, string expected) =>
        Assert.Equal(expected, AspireSetup.WithLoopback(null, configured));

    [Fact]
    public void A_secret_is_drawn_once_and_is_the_owners_alone()
    {
        var folder = Directory.CreateTempSubdirectory("apphost-tests-");

        Assert.Equal("first", SecretFile.ReadOrDraw(folder.FullName, "key", () => "first"));
        Assert.Equal("first", SecretFile.ReadOrDraw(folder.FullName, "key", () => "second"));
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Path.Combine(folder.FullName, "secrets", "key")));

        folder.Delete(recursive: true);
    }

    [Fact]
    public void Free_ports_differ_and_fixed_ones_are_those_of_the_readme()
    {
        var free = new PortPlan(chooseFree: true);

        Assert.Equal(50, Enumerable.Range(0, 50).Select(i => free.Take("server", $"endpoint-{i}", 7777)).Distinct().Count());
        Assert.Equal(7777, new PortPlan(chooseFree: false).Take("server", "game", 7777));
    }

    [Fact]
    public void Who_holds_a_taken_port_is_found()
    {
        if (!SystemPart.IsLinux)
            Assert.Skip("Only Linux shows who holds a port.");

        using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        listener.Start();
        var port = ((System.Net.IPEndPoint)listener.LocalEndpoint).Port;

        Assert.False(PortClaims.IsFree(port));
        Assert.Contains($"process {Environment.ProcessId} ", PortHolder.Describe(port), StringComparison.Ordinal);
    }

    [Fact]
    public void A_process_that_keeps_crashing_is_started_more_and_more_slowly_until_it_was_healthy_for_a_while()
    {
        var delay = new RestartDelay();

        Assert.Equal([0.25, 0.5, 1, 2, 4, 8, 10, 10], Enumerable.Range(0, 8).Select(_ => delay.Next(TimeSpan.Zero).TotalSeconds));
        Assert.Equal(0.25, delay.Next(RestartDelay.HealthyFor).TotalSeconds);
        Assert.Equal(0.5, delay.Next(TimeSpan.Zero).TotalSeconds);
    }
}
