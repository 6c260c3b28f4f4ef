using Npgsql;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A mesh with TLS 1.2 only, portable timers and sockets, and no signals.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class PortableMeshTests
{
    [Fact]
    public async Task A_player_keeps_its_session_through_Stop_and_is_saved_at_Ctrl_C()
    {
        await using var postgres = await PostgresServer.StartAsync();
        await using var mesh = new MeshApplication { IsPortable = true, Database = postgres.ConnectionString };
        mesh.Settings.Add(("gateway", "Endpoints__TlsVersionMin", "1.2"));
        await mesh.InitializeAsync();
        await using var walker = await Walker.EnterAsync(mesh, "ada");
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client.Statistics.Transfers > 0, "has changed servers");

        var server = walker.Read(client => client.Server);
        await mesh.CommandAsync(server, KnownResourceCommands.StopCommand);
        await walker.UntilAsync(client => client.Server != server, "plays elsewhere");
        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        var place = walker.Read(client => client.Position);

        await mesh.App.StopAsync();

        await using var database = NpgsqlDataSource.Create(postgres.ConnectionString);
        await using var saved = database.CreateCommand("SELECT x FROM players");
        Assert.InRange((long)(await saved.ExecuteScalarAsync())!, place.X - 10, place.X + 10);
        Assert.DoesNotContain(mesh.Logs.Of(""), line => line.Text.Contains("killing it", StringComparison.Ordinal));
    }
}
