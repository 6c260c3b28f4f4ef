using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Mesh;

/// <summary><c>ops mesh</c>: who leads, which servers there are, who owns which region.</summary>
internal static class MeshCommand
{
    /// <param name="output">For the tables.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors) =>
        new Command("mesh", "Shows the mesh: its leader, servers, regions and totals.") { Showing.Json }.Asking(MeshApi.GatewayOptions)
            .Running(errors, async (parsed, cancellation) =>
            {
                using var gateway = MeshApi.OfGateway(parsed);
                output.Show(parsed, await gateway.ReadAsync<MeshReport>("mesh", cancellation), MeshTables.Of);
            });
}
