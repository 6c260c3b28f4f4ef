using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Coordinators;

/// <summary>
/// What operators ask of the coordinators: <c>ops map</c>, <c>region</c>, <c>forfeit</c>, <c>drain</c>, <c>undrain</c>, <c>balancing</c> and <c>plan</c>.
/// </summary>
internal static class CoordinatorCommands
{
    /// <param name="output">For tables and what was done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors)
    {
        yield return Asking(
            new Command("map", "Shows the servers with their load, and who has which region.") { Showing.Json },
            async (coordinator, parsed, cancellation) => output.Show(
                parsed,
                new MeshMap(
                    await coordinator.ReadAsync("servers", OpsJson.Default.IReadOnlyListServer, cancellation),
                    await WithClosuresAsync(parsed, await coordinator.ReadAsync("regions", OpsJson.Default.IReadOnlyListRegion, cancellation), cancellation)),
                OpsJson.Default.MeshMap, map => CoordinatorTables.Of(map, knowsClosures: MeshApi.UsesGateway(parsed))));

        var region = new Argument<string>("region") { Description = "Such as 0:12,-3,4." };
        yield return Asking(
            new Command("region", "Shows a region and who has owned it so far.") { region, Showing.Json },
            async (coordinator, parsed, cancellation) =>
            {
                var history = await coordinator.ReadAsync($"regions/{Escaped(parsed, region)}", OpsJson.Default.RegionHistory, cancellation);
                if (history.Now is { } now)
                    history = history with { Now = (await WithClosuresAsync(parsed, [now], cancellation))[0] };
                output.Show(parsed, history, OpsJson.Default.RegionHistory, shown => CoordinatorTables.Of(shown, knowsClosures: MeshApi.UsesGateway(parsed)));
            });

        var by = new Option<string>("--by") { Description = "Who decides it; it is written down.", DefaultValueFactory = _ => Environment.UserName };
        yield return Doing(
            new Command("forfeit", "Opens a region without the journal that it waits for. What was played in its last seconds is lost.") { region, by },
            HttpMethod.Put, parsed => $"regions/{Escaped(parsed, region)}/forfeit?by={Escaped(parsed, by)}",
            parsed => $"Region {parsed.GetValue(region)} opens as the database has it.");

        var server = new Argument<string>("server") { Description = "Such as game-server-1." };
        yield return Doing(
            new Command("drain", "Moves all regions away from a server and gives it none until it is undrained, not even after a new start.") { server },
            HttpMethod.Put, Drain, parsed => $"{parsed.GetValue(server)} is being emptied. 'ops top' shows how far it is.");
        yield return Doing(
            new Command("undrain", "Lets a server have regions again.") { server },
            HttpMethod.Delete, Drain, parsed => $"{parsed.GetValue(server)} may have regions again.");

        yield return new Command("balancing", "Whether regions are moved for a better balance.")
        {
            Doing(
                new Command("pause", "Moves none any more. Deaths, drains and missing backups are still seen to."),
                HttpMethod.Put, _ => "balancing/pause", _ => "Balancing is paused."),
            Doing(new Command("resume", "Moves them again."), HttpMethod.Delete, _ => "balancing/pause", _ => "Balancing goes on."),
        };

        yield return Asking(
            new Command("plan", "Shows what the planner would do now, and why. Nothing is done.") { Showing.Json },
            async (coordinator, parsed, cancellation) => output.Show(
                parsed, await coordinator.ReadAsync("plan", OpsJson.Default.Plan, cancellation), OpsJson.Default.Plan, CoordinatorTables.Of));

        string Drain(ParseResult parsed) => $"servers/{Escaped(parsed, server)}/drain";

        Command Doing(Command command, HttpMethod method, Func<ParseResult, string> path, Func<ParseResult, string> done) =>
            Asking(command, async (coordinator, parsed, cancellation) =>
            {
                await coordinator.DoAsync(method, path(parsed), cancellation);
                output.Say(done(parsed));
            });

        Command Asking(Command command, Func<MeshApi, ParseResult, CancellationToken, Task> act) =>
            command.Asking(MeshApi.CoordinatorOptions).Running(errors, async (parsed, cancellation) =>
            {
                using var coordinator = MeshApi.OfCoordinators(parsed);
                await act(coordinator, parsed, cancellation);
            });
    }

    // To a coordinator, "open" only means that the owner may have the lease. The gateway asks the owners whether they could load their regions.
    private static async Task<IReadOnlyList<Region>> WithClosuresAsync(ParseResult parsed, IReadOnlyList<Region> regions, CancellationToken cancellation)
    {
        if (!MeshApi.UsesGateway(parsed))
            return regions;

        using var gateway = MeshApi.OfGateway(parsed);
        var closures = (await gateway.ReadAsync("mesh", OpsJson.Default.MeshReport, cancellation)).Regions.ToLookup(one => one.Id, one => one.Closed);
        return [.. regions.Select(region => closures[region.Id].FirstOrDefault() is { } closed ? region with { Open = false, Closed = closed } : region)];
    }

    private static string Escaped(ParseResult parsed, Argument<string> argument) => Uri.EscapeDataString(parsed.GetRequiredValue(argument));

    private static string Escaped(ParseResult parsed, Option<string> option) => Uri.EscapeDataString(parsed.GetRequiredValue(option));
}
