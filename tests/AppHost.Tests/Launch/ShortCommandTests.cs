using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class ShortCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("apphost-tests-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Input_and_output_may_be_larger_than_a_pipe_and_errors_are_no_output()
    {
        var text = string.Join('\n', Enumerable.Repeat(new string('x', 1000), 500));

        Assert.Equal(text, await RunAsync("echo warning >&2; cat", text));
    }

    [Fact]
    public async Task A_failure_has_the_exit_code_and_the_last_lines()
    {
        SystemPart.RequireLinux();
        var failure = await Assert.ThrowsAsync<DistributedApplicationException>(() => RunAsync("seq 100 >&2; exit 3"));

        Assert.EndsWith($"failed with exit code 3:\n{string.Join('\n', Enumerable.Range(89, 12))}", failure.Message);
    }

    [Fact]
    public async Task Cancellation_ends_the_command_and_its_children()
    {
        SystemPart.RequireLinux();
        using var cancellation = new CancellationTokenSource();
        var running = RunAsync("sleep 600 & wait", cancellation: cancellation.Token);
        await Wait.UntilAsync(() => Processes.In(_folder).Count() == 2, "the command has a child");

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        await Wait.UntilAsync(() => !Processes.In(_folder).Any(), "both have ended");
    }

    private Task<string> RunAsync(string script, string? input = null, CancellationToken cancellation = default)
    {
        SystemPart.RequireLinux();
        return ShortCommand.RunAsync("sh", ["-c", script], _folder, input, NullLogger.Instance, cancellation).WaitAsync(Wait.Limit, CancellationToken.None);
    }
}
