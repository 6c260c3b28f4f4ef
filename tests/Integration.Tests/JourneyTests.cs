using System.Security.Authentication;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using PlanetarySurvival.AppHost.Tests.Publishing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Journeys that leave the mesh intact, and so run at the same time.</summary>
[Collection(SharedMesh.Name)]
[Trait("Tier", "2")]
public class JourneyTests(MeshApplication mesh)
{
    [Fact]
    public async Task On_a_cluster_the_programs_may_say_to_each_other_what_they_say_here()
    {
        await using var walker = await Walker.EnterAsync(mesh, "talker");
        var chart = ClusterObjects.Production();
        string[] roles = ["game-server", "mesh-coordinator", "gateway"];

        var flows =
            from process in mesh.Processes
            where RoleOf(process.Key) is not null
            let open = OpenConnections.Of(process.Value)
            from port in mesh.Ports
            where !port.IsUdp && process.Key != port.Program && open.Contains(port.Port)
            select (From: RoleOf(process.Key)!, To: Deployed(port.Program, port.Name));
        var seen = flows.Distinct().ToList();

        Assert.Contains(("game-server", ("game-server", 9090)), seen);
        Assert.Contains(("game-server", ("cockroachdb", 26257)), seen);
        Assert.Contains(("mesh-coordinator", ("mesh-coordinator", 7946)), seen);
        Assert.All(seen, flow => Assert.True(chart.Permit(flow.From, flow.To.Role, flow.To.Port), $"{flow} is not permitted."));

        (string Role, int Port) Deployed(string program, string endpoint) =>
            RoleOf(program) is { } role ? (role, chart.Pod(role).Spec.Containers[0].Ports.Single(port => port.Name == endpoint).ContainerPort)
            : program == "redis" ? ("redis", 6380)
            : ("cockroachdb", 26257);

        string? RoleOf(string program) => roles.FirstOrDefault(role => program.StartsWith(role, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Strangers_at_every_port_get_nothing_and_disturb_nobody()
    {
        await using var walker = await Walker.EnterAsync(mesh, "bystander");
        walker.Behaviour = Walker.AroundThePole;
        using var stranger = new Stranger(seed: 1);
        var ports = mesh.Ports;
        foreach (var (_, _, port, isUdp) in ports)
            await stranger.DisturbAsync(port, isUdp);

        foreach (var (program, name, port, _) in ports.Where(port => port.Name is "grpc" or "https"))
        {
            Assert.DoesNotContain("200 OK", await Stranger.AskInClearTextAsync(port), StringComparison.Ordinal);
            Assert.False(await Stranger.AnswersOverAsync(port, SslProtocols.Tls12), $"{program} speaks an old TLS on {name}.");
            Assert.Equal(name == "https", await Stranger.AnswersOverAsync(port, SslProtocols.Tls13));
        }

        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.SessionsLost));
        foreach (var program in mesh.App.Services.GetRequiredService<DistributedApplicationModel>().Resources.OfType<ProjectResource>())
        {
            Assert.True(mesh.App.ResourceNotifications.TryGetCurrentState(program.Name, out var state));
            Assert.Equal((program.Name, "Running"), (program.Name, state.Snapshot.State?.Text));
        }
    }

    [Fact]
    public async Task Who_comes_back_finds_what_was_left_behind()
    {
        var walker = await Walker.EnterAsync(mesh, "returner");
        await using (walker)
        {
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total >= 2, "has gathered something");
            await walker.SettleAsync();
        }

        var (place, inventory) = (walker.Client.Position, walker.Client.Inventory);
        await using var again = await Walker.EnterAsync(mesh, "returner");
        Assert.True(again.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, again.Read(client => client.Inventory));
    }

    [Fact]
    public async Task Who_logs_out_and_straight_back_in_has_exactly_what_was_acknowledged()
    {
        var connection = new NpgsqlConnectionStringBuilder(await mesh.App.GetConnectionStringAsync("world")) { ApplicationName = "PostgreSQL only" };
        await using var database = NpgsqlDataSource.Create(connection);
        await using var walker = await Walker.EnterAsync(mesh, "hasty");

        foreach (var saveIsSlow in (bool[])[false, true, false, true])
        {
            var before = walker.Read(client => client.Inventory.Total);
            walker.Behaviour = Walker.AroundThePole;
            await walker.UntilAsync(client => client.Inventory.Total > before, "has gathered something");
            await walker.SettleAsync();
            var acknowledged = walker.Read(client => client.Inventory);

            await (saveIsSlow ? RejoinWhileSavesWaitAsync() : walker.RejoinAsync());

            Assert.Equal(acknowledged, walker.Read(client => client.Inventory));
        }

        Assert.Equal((0, 0), walker.Read(client => (client.Statistics.InputsSafeBroken, client.Statistics.SessionsLost)));

        // Every save reads this table first and a login does not, so the login overtakes the save of the logout unless the server makes it wait.
        async Task RejoinWhileSavesWaitAsync()
        {
            await using var holder = await database.OpenConnectionAsync();
            await using var transaction = await holder.BeginTransactionAsync();
            await using var hold = new NpgsqlCommand("LOCK TABLE region_journals", holder);
            await hold.ExecuteNonQueryAsync();
            var rejoining = walker.RejoinAsync();
            await Task.WhenAny(rejoining, Task.Delay(TimeSpan.FromSeconds(0.5)));
            await transaction.RollbackAsync();
            await rejoining;
        }
    }
}
