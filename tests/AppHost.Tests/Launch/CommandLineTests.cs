using System.Diagnostics;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>What a user at a terminal sees of the AppHost, and what is left when it ends.</summary>
public sealed class CommandLineTests : IAsyncDisposable
{
    private readonly AppHostProcess _appHost = new();

    public ValueTask DisposeAsync() => _appHost.DisposeAsync();

    [Fact]
    public async Task Help_lists_the_options_and_starts_nothing()
    {
        var (exitCode, output) = await _appHost.RunAsync("--help");

        Assert.Equal(0, exitCode);
        Assert.All(["--bots", "--servers", "--data", "--fresh", "--ports", "--no-monitoring", "--publisher"], option => Assert.Contains(option, output));
        Assert.False(Directory.Exists(Path.Combine(_appHost.Folder, "data")));
    }

    [Theory]
    [InlineData("'--publisher swarm' is invalid", "--publisher", "swarm")]
    [InlineData("'--monitoring=no' is invalid", "--monitoring=no")]
    [InlineData("'--bots' requires a value", "--bots", "--fresh")]
    [InlineData("expected a number from 0.1 to 600", "--Processes:StopGraceSeconds=0")]
    public async Task A_wrong_option_is_named_without_a_stack_trace(string message, params string[] arguments)
    {
        var (exitCode, output) = await _appHost.RunAsync(arguments);

        Assert.Equal(1, exitCode);
        Assert.Contains(message, output);
        AssertQuiet(output);
    }

    [Fact]
    public async Task A_step_alone_publishes_into_the_working_directory()
    {
        var (exitCode, output) = await _appHost.RunAsync("--step", "publish-manifest");

        Assert.True(exitCode == 0, output);
        Assert.Contains("game-server", await File.ReadAllTextAsync(Path.Combine(_appHost.Folder, "aspire-manifest.json")));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Templates_of_something_else_are_not_replaced_by_the_chart()
    {
        var page = Path.Combine(Directory.CreateDirectory(Path.Combine(_appHost.Folder, "templates")).FullName, "page.html");
        await File.WriteAllTextAsync(page, "not a chart");

        var (exitCode, output) = await _appHost.RunAsync("--publisher", "kubernetes", "--output-path", ".");

        Assert.Equal(1, exitCode);
        Assert.Contains("has a templates folder but no Chart.yaml", output);
        Assert.Equal("not a chart", await File.ReadAllTextAsync(page));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("mesh-coordinator-0")]
    [Trait("Tier", "2")]
    public async Task A_start_that_is_interrupted_ends_quietly(string? started)
    {
        var process = _appHost.Start("--servers", "1");
        await _appHost.UntilAsync(() => process.Output.Contains("is starting"), "it starts");
        if (started is not null)
            await _appHost.UntilLoggedAsync(started, "Starting process");

        await process.TerminateAsync(Wait.Limit);

        Assert.True(process.ExitCode == 0, process.Output);
        AssertQuiet(process.Output);
        Assert.DoesNotMatch("is up|could not be started", process.Output);

        // This file is deleted once initdb has ended or has been killed.
        Assert.False(File.Exists(Path.Combine(_appHost.Folder, "data", "world", "postgres.password")));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_server_that_cannot_start_or_keeps_crashing_is_named_with_its_cause()
    {
        // A file where the database needs a folder, and a cache that rejects its arguments.
        await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Path.Combine(_appHost.Folder, "data", "world")).FullName, "postgres.new"), "");
        File.CreateSymbolicLink(Path.Combine(_appHost.Programs, "redis-server"), SystemPart.Find("sleep")!);

        var process = _appHost.Start("--servers", "1", "--bots", "0");
        await _appHost.UntilAsync(() => process.Output.Contains("postgres.new' already exists"), "the database's failure is explained");
        await _appHost.UntilAsync(() => process.Output.Contains("redis-server: "), "the cache's failure is explained");
        await process.TerminateAsync(Wait.Limit);

        Assert.Contains("postgres could not be started", process.Output);
        Assert.Contains("redis keeps crashing", process.Output);
        Assert.DoesNotMatch("   at |is up|gateway could not", process.Output);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Without_Redis_the_cache_is_embedded_a_second_start_is_refused_and_nothing_survives_a_kill()
    {
        File.CreateSymbolicLink(Path.Combine(_appHost.Programs, "redis-server"), "uninstalled");
        _appHost.Start("--servers", "1", "--bots", "0");
        await _appHost.UntilLoggedAsync("redis", "The embedded cache listens");
        await _appHost.UntilLoggedAsync("game-server-0", "Starting process");
        var (exitCode, output) = await _appHost.RunAsync();
        Assert.Equal(1, exitCode);
        Assert.Contains($"is already running with the data folder '{_appHost.Folder}/data' (process {_appHost.Id})", output);
        await Wait.UntilAsync(() => _appHost.Processes().Count > 8, "the AppHost's processes are found");

        using (var process = Process.GetProcessById(_appHost.Id))
            process.Kill();

        await Wait.UntilAsync(() => _appHost.Processes().Count == 0, "all processes are gone");
    }

    private static void AssertQuiet(string output) => Assert.DoesNotMatch("   at |fail:|crit:|warn:", output);
}
