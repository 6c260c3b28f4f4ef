using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests;

[Trait("Tier", "2")]
public sealed class LocalRunTests : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("ops-tests-").FullName;

    private string Data => Path.Combine(_home, "another game", ".data");

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task The_data_folder_of_a_run_that_was_found_is_printed_once_on_standard_error()
    {
        await using var gateway = CannedServer.Json("""{"bans":[]}""");
        LeaveRun(gateway.Address);

        var found = await OpsAsync("bans");
        var named = await OpsAsync("bans", "--data", Data);

        Assert.Equal(new OpsRun(0, named.Output, $"Using the local run with the data folder {Data}.\n"), found);
        Assert.Equal("", named.Errors);
    }

    [Fact]
    public async Task A_run_that_the_command_does_not_use_is_not_named()
    {
        await using var local = CannedServer.Json("{}");
        await using var other = CannedServer.Json("""{"bans":[]}""");
        LeaveRun(local.Address);

        var run = await OpsAsync("bans", "--gateway", other.Address);

        Assert.Equal((0, ""), (run.Code, run.Errors));
    }

    // The run file and the pointer to it, as release 29ded457 writes them.
    private void LeaveRun(string gateway)
    {
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(_home, "planetary-survival")).FullName, "data-folder"), Data);
        File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(Data, "secrets")).FullName, "run.json"), $$"""
            {"process":{{Environment.ProcessId}},"gateway":"{{gateway}}","database":"","cache":"","mesh_secret":"s","account_keys":""}
            """);
    }

    private async Task<OpsRun> OpsAsync(params string[] args)
    {
        await using var ops = ChildProcess.Start(
            _home, ["sh", "-c", "exec \"$@\" 2> errors", "sh", "dotnet", typeof(LocalRun).Assembly.Location, .. args],
            new Dictionary<string, string> { ["XDG_DATA_HOME"] = _home, ["PLANETARY_DATA"] = "" });
        await ops.WaitForExitAsync(Wait.Limit);
        return new OpsRun(ops.ExitCode, ops.Output, await File.ReadAllTextAsync(Path.Combine(_home, "errors")));
    }
}
