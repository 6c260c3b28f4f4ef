using PlanetarySurvival.AppHost.Tests.Publishing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Compares the TCP connections of a mesh of real processes with the chart's network policies.</summary>
internal static class ClusterFlows
{
    private static readonly string[] Roles = ["game-server", "mesh-coordinator", "gateway"];

    /// <summary>Asserts that every open connection is permitted. True once the programs have the ones that they always need.</summary>
    public static bool AreEstablished(MeshApplication mesh)
    {
        var chart = ClusterObjects.Production();
        var flows =
            from process in mesh.Processes
            where RoleOf(process.Key) is not null
            let open = OpenConnections.Of(process.Value)
            from port in mesh.Ports
            where !port.IsUdp && process.Key != port.Program && open.Contains(port.Port)
            select (From: RoleOf(process.Key)!, To: Deployed(port.Program, port.Name));
        var seen = flows.Distinct().ToList();

        Assert.All(seen, flow => Assert.True(chart.Permit(flow.From, flow.To.Role, flow.To.Port), $"{flow} is not permitted."));
        return seen.Contains(("game-server", ("game-server", 9090))) && seen.Contains(("game-server", ("cockroachdb", 26257))) &&
            seen.Contains(("mesh-coordinator", ("mesh-coordinator", 7946)));

        (string Role, int Port) Deployed(string program, string endpoint) =>
            RoleOf(program) is { } role ? (role, chart.Pod(role).Spec.Containers[0].Ports.Single(port => port.Name == endpoint).ContainerPort)
            : program == "redis" ? ("redis", 6380)
            : ("cockroachdb", 26257);
    }

    private static string? RoleOf(string program) => Roles.FirstOrDefault(role => program.StartsWith(role, StringComparison.Ordinal));
}
