using System.CommandLine;
using PlanetarySurvival.Ops.Mesh;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Coordinators;

/// <summary>What operators ask of the coordinators.</summary>
internal static class CoordinatorCommands
{
    /// <param name="output">For tables and what was done.</param>
    /// <param name="errors">For what went wrong.</param>
    public static IEnumerable<Command> Create(IAnsiConsole output, IAnsiConsole errors)
    {
        yield return Asking(
            new Command("map", "Shows the servers with their load, and each region's owner and replica.") { Showing.Json },
            async (coordinator, parsed, cancellation) => output.Show(
                parsed,
                new MeshMap(
                    await coordinator.ReadAsync<IReadOnlyList<Server>>("servers", cancellation),
                    await WithClosuresAsync(
                        parsed, await coordinator.ReadAsync<IReadOnlyList<Region>>("regions", cancellation), cancellation)),
                map => CoordinatorTables.Of(map, knowsClosures: MeshApi.UsesGateway(parsed))));

        var region = new Argument<string>("region") { Description = "The region id, such as 0:12,-3,4." };
        yield return Asking(
            new Command("region", "Shows a region and its ownership history.") { region, Showing.Json },
            async (coordinator, parsed, cancellation) =>
            {
                var history = await coordinator.ReadAsync<RegionHistory>($"regions/{Escaped(parsed, region)}", cancellation);
                if (history.Now is { } now)
                    history = history with { Now = (await WithClosuresAsync(parsed, [now], cancellation))[0] };
                output.Show(parsed, history, shown => CoordinatorTables.Of(shown, knowsClosures: MeshApi.UsesGateway(parsed)));
            });

        var by = new Option<string>("--by") { Description = "The responsible person, for the record.", DefaultValueFactory = _ => Environment.UserName };
        var closed = new Argument<string>("region") { Description = "The region id, such as 0:12,-3,4.", Arity = ArgumentArity.ZeroOrOne };
        var all = new Option<bool>("--all") { Description = "Every region that needs a journal, whether or not it is active." };
        var forfeit = new Command("forfeit", "Forces a closed region open without the journal it needs. Writes that only this journal holds are lost.")
        {
            closed, all, by,
        };
        RequireOne(forfeit, closed, all, "Name either a region or --all.");
        yield return Changing(
            forfeit, HttpMethod.Put, parsed => $"{(parsed.GetValue(all) ? "" : $"regions/{Escaped(parsed, closed)}/")}forfeit?by={Escaped(parsed, by)}",
            async (coordinator, parsed, path, cancellation) =>
            {
                if (!parsed.GetValue(all))
                {
                    await coordinator.DoAsync(HttpMethod.Put, path, cancellation);
                    return $"Region {parsed.GetValue(closed)} will open from its checkpoint and any journals that are still readable.";
                }

                var forfeited = await coordinator.AskAsync<IReadOnlyList<Forfeit>>(HttpMethod.Put, path, null, cancellation);
                foreach (var one in forfeited)
                    output.Say($"Forfeited the journal of {one.Server} for region {one.Region}.");
                return forfeited.Count == 0 ? "No region waits for a journal." : "All regions can open from their checkpoints.";
            });

        yield return TakeoverCommand.Create(output, errors);

        var server = new Argument<string>("server") { Description = "The server's name, such as game-server-1." };
        yield return Doing(
            new Command("drain", "Migrates all regions away from a server. It stays drained, even after a restart, until 'ops undrain'.") { server },
            HttpMethod.Put, Drain, parsed => $"{parsed.GetValue(server)} is draining. 'ops top' shows the progress.");
        yield return Doing(
            new Command("undrain", "Lets a drained or excluded server own regions again.") { server },
            HttpMethod.Delete, Drain, parsed => $"{parsed.GetValue(server)} can own regions again.");

        yield return new Command("balancing", "Pauses or resumes load balancing.")
        {
            Doing(
                new Command("pause", "Pauses load balancing. Failover, draining and the replacement of missing replicas continue."),
                HttpMethod.Put, _ => "balancing/pause", _ => "Balancing is paused."),
            Doing(new Command("resume", "Resumes load balancing."), HttpMethod.Delete, _ => "balancing/pause", _ => "Balancing is resumed."),
        };

        yield return Asking(
            new Command("plan", "Shows the planner's next steps and their reasons (a dry run).") { Showing.Json },
            async (coordinator, parsed, cancellation) => output.Show(
                parsed, await coordinator.ReadAsync<Plan>("plan", cancellation), CoordinatorTables.Of));

        yield return new Command("clock", "Shows the world's time, or confirms a gap in it.")
        {
            Asking(
                new Command("show", "Compares the world's time with the machines' time of day.") { Showing.Json },
                async (coordinator, parsed, cancellation) => output.Show(
                    parsed, await coordinator.ReadAsync<Clocks>("clock", cancellation),
                    clocks => new Text(
                        $"The world's time is {clocks.WorldTime:u}, and the machines say {clocks.MeshTime:u}.\n" +
                        (clocks.NeedsConfirmation ? "If the machines are right, run 'ops clock confirm'.\n" : "")))),
            Changing(
                new Command("confirm", "Sets the world's time to the machines' time of day. Timers that are due by then fire."),
                HttpMethod.Put, _ => "clock/confirmation", async (coordinator, _, path, cancellation) =>
                {
                    var before = await coordinator.AskAsync<Clocks>(HttpMethod.Put, path, null, cancellation);
                    return $"The world's time went from {before.WorldTime:u} to {before.MeshTime:u}. Lifetimes are unchanged.";
                }),
        };

        yield return Listing(new Command("isolated", "Lists the isolated regions and players."), "isolations", "Nothing is isolated.");
        var id = new Argument<string>("id") { Description = "The id of a region, such as 0:12,-3,4, or of a player." };
        yield return Doing(
            new Command("isolate", "Keeps all servers from running a region or player, until 'ops reopen'.") { id },
            HttpMethod.Put, parsed => $"isolations/{Escaped(parsed, id)}", parsed => $"{parsed.GetValue(id)} is isolated.");

        var part = new Argument<string>("id")
        {
            Description = "The id of the region or player, as 'ops isolated' shows it.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var everything = new Option<bool>("--all") { Description = "Every region and player, and every excluded server and build." };
        var reopen = new Command("reopen", "Lets servers run an isolated region or player at once, without a trial.") { part, everything };
        RequireOne(reopen, part, everything, "Name either an id or --all.");
        yield return Doing(
            reopen, HttpMethod.Delete, parsed => parsed.GetValue(everything) ? "isolations" : $"isolations/{Escaped(parsed, part)}",
            parsed => parsed.GetValue(everything) ? "Nothing is isolated or excluded any more." : $"{parsed.GetValue(part)} is reopened.");

        var handler = new Argument<string>("name") { Description = "The handler's name, or a part of it that no other has." };
        yield return new Command("handler", "Switches the game's handlers off and on.")
        {
            Listing(new Command("list", "Lists the handlers."), "handlers", "No server has reported a handler."),
            Switching(new Command("off", "Switches a handler off on all servers, also after restarts.") { handler }, HttpMethod.Put),
            Switching(new Command("on", "Switches it on again.") { handler }, HttpMethod.Delete),
        };

        Command Listing(Command command, string path, string none) =>
            Asking(command.Asking([Showing.Json]), async (coordinator, parsed, cancellation) => output.Show(
                parsed, await coordinator.ReadAsync<IReadOnlyList<Part>>(path, cancellation), parts => CoordinatorTables.Of(parts, none)));

        Command Switching(Command command, HttpMethod method) =>
            Changing(command, method, parsed => $"handlers/{Escaped(parsed, handler)}/off", async (coordinator, _, path, cancellation) =>
            {
                var changed = await coordinator.AskAsync<IReadOnlyList<Part>>(method, path, null, cancellation);
                return string.Join(' ', changed.Select(one => $"{one.Id} is {one.Detail}."));
            });

        string Drain(ParseResult parsed) => $"servers/{Escaped(parsed, server)}/drain";

        Command Doing(Command command, HttpMethod method, Func<ParseResult, string> path, Func<ParseResult, string> done) =>
            Changing(command, method, path, async (coordinator, parsed, sent, cancellation) =>
            {
                await coordinator.DoAsync(method, sent, cancellation);
                return done(parsed);
            });

        Command Changing(
            Command command, HttpMethod method, Func<ParseResult, string> path, Func<MeshApi, ParseResult, string, CancellationToken, Task<string>> send) =>
            Asking(command.Asking([Database.Option]), async (coordinator, parsed, cancellation) =>
            {
                var database = MeshApi.UsesGateway(parsed) ? null : Database.Find(parsed);
                output.Say(await send(coordinator, parsed, path(parsed), cancellation));

                // Afterwards, so that a database outage does not delay the change.
                if (!MeshApi.UsesGateway(parsed))
                    await Audit.TryNoteAsync(database, $"{method} /coordinator/v1/mesh/{path(parsed)}", "sent to a coordinator", errors, cancellation);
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
        var closures = (await gateway.ReadAsync<MeshReport>("mesh", cancellation)).Regions.ToLookup(one => one.Id, one => one.Closed);
        return [.. regions.Select(region => closures[region.Id].FirstOrDefault() is { } closed ? region with { Open = false, Closed = closed } : region)];
    }

    private static void RequireOne(Command command, Argument<string> one, Option<bool> all, string problem) =>
        command.Validators.Add(result =>
        {
            if (result.GetValue(all) == result.GetResult(one) is { Tokens.Count: > 0 })
                result.AddError(problem);
        });

    private static string Escaped(ParseResult parsed, Argument<string> argument) => Uri.EscapeDataString(parsed.GetRequiredValue(argument).Trim());

    private static string Escaped(ParseResult parsed, Option<string> option) => Uri.EscapeDataString(parsed.GetRequiredValue(option));
}
