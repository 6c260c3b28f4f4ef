using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A mesh as an operator sets it up, and <c>ops</c> against it.</summary>
[Collection("whole mesh")]
[Trait("Run", "Soak")]
public sealed class OperatorTests
{
    [Fact]
    public async Task A_mesh_plays_through_a_stock_PgBouncer_with_a_secret_from_openssl_and_ops_moderates_it()
    {
        await using var postgres = await PostgresServer.StartAsync(isWatched: false);
        await using var bouncer = await PgBouncer.StartAsync(postgres);
        await using var mesh = new MeshApplication { Bots = 8, Database = bouncer.Url("postgres") };
        var secrets = Directory.CreateDirectory(Path.Combine(mesh.Folder, "secrets")).FullName;
        await File.WriteAllTextAsync(Path.Combine(secrets, "mesh-secret"), $"{new string('a', 64)}\nwrapped==\n");
        await mesh.InitializeAsync();
        await mesh.UntilAsync(now => now is { Players: 8, Transfers: > 0 }, "eight players cross borders");
        await using (var walker = await Walker.EnterAsync(mesh, "Ben"))
            await walker.SettleAsync();

        Assert.StartsWith("Banned Ben until ", await OpsAsync("ban", "Ben", "--for", "7d", "--reason", "@all: griefing"), StringComparison.Ordinal);
        Assert.Contains("@all: griefing", await OpsAsync("bans"), StringComparison.Ordinal);
        Assert.Equal("Lifted the ban of Ben.", await OpsAsync("unban", "Ben"));
        Assert.Matches("Kicked Ben|not playing", await OpsAsync("kick", "Ben", "--reason", "idle"));
        Assert.Matches("^[a-z2-9]{16}$", await OpsAsync("player", "reset-password", "Ben"));
        Assert.Equal("Balancing is paused.", await OpsAsync("balancing", "pause"));

        async Task<string> OpsAsync(params string[] args)
        {
            await using var ops = ChildProcess.Start("/", ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), .. args, "--data", mesh.Folder]);
            await ops.WaitForExitAsync(Wait.Limit);
            Assert.True(ops.ExitCode == 0, ops.Output);
            return ops.Output;
        }
    }
}
