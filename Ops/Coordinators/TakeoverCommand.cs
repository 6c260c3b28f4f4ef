using System.CommandLine;
using System.Diagnostics;
using System.Net;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Coordinators;

/// <summary><c>ops takeover</c>: gives the world to a standby cluster, and waits until players can log in there.</summary>
internal static class TakeoverCommand
{
    private const int TriesMax = 5;

    /// <summary>A standby needs five seconds to notice the silence, and may just be starting.</summary>
    private static readonly TimeSpan CheckTimeMax = TimeSpan.FromSeconds(15);

    /// <summary>The transaction reads the rows of all players.</summary>
    private static readonly TimeSpan TakeoverTimeMax = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan OpeningTimeMax = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var by = new Option<string>("--by")
        {
            Description = "The responsible person, for the record.",
            DefaultValueFactory = _ => Environment.UserName,
        };
        var force = new Option<bool>("--force") { Description = "Takes over although the active mesh still writes to the database." };
        var check = new Option<bool>("--check") { Description = "Only says whether this standby could take over." };
        var command = new Command("takeover", "Gives the world to a standby cluster. Writes since the last checkpoints are lost.")
        {
            by, force, check, Database.Option,
        };
        return command.Asking(MeshApi.CoordinatorOptions).Running(errors, async (parsed, cancellation) =>
        {
            using var coordinator = MeshApi.OfCoordinators(parsed);
            if (parsed.GetValue(check))
            {
                output.Say(await CheckAsync(coordinator, cancellation));
                return;
            }

            var path = $"takeover?by={Uri.EscapeDataString(parsed.GetRequiredValue(by))}&force={parsed.GetValue(force)}";
            if (await TakeOverAsync(coordinator, path, needsSilence: !parsed.GetValue(force), cancellation) is { } done)
            {
                Report(done, output);
                if (!MeshApi.UsesGateway(parsed))
                {
                    await Audit.TryNoteAsync(
                        Database.Find(parsed), $"PUT /coordinator/v1/mesh/{path}", "sent to a coordinator", errors, cancellation);
                }
            }
            else
            {
                output.Say("This cluster has the world already.");
            }

            await WaitForPlayAsync(coordinator, parsed, output, cancellation);
        });
    }

    private static async Task<string> CheckAsync(MeshApi coordinator, CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(Interval, cancellation))
        {
            var state = await ReadStateAsync(coordinator, cancellation);
            if (state.IsReady)
            {
                return $"This standby can take over, with {state.Servers} game servers. " +
                    $"The active mesh is {(state.IsActiveMeshSilent ? "silent" : "running")}.";
            }

            if (clock.Elapsed > CheckTimeMax)
            {
                throw new CommandException(
                    ExitCode.Refused, state.IsStandby ? "No game server of this standby is running." : "This cluster is not a standby.");
            }
        }
    }

    /// <summary>Null if the cluster has the world already.</summary>
    private static async Task<Takeover?> TakeOverAsync(MeshApi coordinator, string path, bool needsSilence, CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(Interval, cancellation))
        {
            var state = await ReadStateAsync(coordinator, cancellation);
            if (!state.IsStandby && await TryReadRegionsAsync(coordinator, cancellation) is not null)
                return null;

            // The last request is sent in any case, so that the coordinator names the obstacle.
            var isLastTry = clock.Elapsed > CheckTimeMax;
            try
            {
                if (isLastTry || (state.IsReady && (state.IsActiveMeshSilent || !needsSilence)))
                    return await coordinator.AskAsync<Takeover>(HttpMethod.Put, path, null, cancellation, TakeoverTimeMax);
            }
            catch (CommandException refusal) when (!isLastTry && (refusal.Status == HttpStatusCode.Conflict || IsUnanswered(refusal)))
            {
                // This request went to another coordinator, which is not sure yet or has just failed.
            }
        }
    }

    private static async Task<StandbyState> ReadStateAsync(MeshApi coordinator, CancellationToken cancellation)
    {
        for (var tries = 1; ; tries++, await Task.Delay(Interval, cancellation))
        {
            try
            {
                return await coordinator.ReadAsync<StandbyState>("standby", cancellation);
            }
            catch (CommandException failure) when (tries < TriesMax && IsUnanswered(failure))
            {
                // A gateway or Kubernetes service needs some time to leave a failed coordinator out.
            }
        }
    }

    private static bool IsUnanswered(CommandException failure) =>
        failure.Code == ExitCode.Unreachable || failure.Status is HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout;

    private static void Report(Takeover done, IAnsiConsole output)
    {
        output.Say("This cluster has the world now. The replaced mesh can write nothing more, and becomes a standby when it returns.");
        if (done.Journals.Count == 0)
        {
            output.Say("Nothing was lost: no region had more than its checkpoint.");
            return;
        }

        var when = done.LastAliveAt is { } time ? $"at {time:u}" : "at an unknown time";
        output.Say($"The replaced mesh was last heard {when}, with {done.Players} players in the world.");
        output.Say($"Lost: whatever happened after the last checkpoints of these {done.Journals.Count} regions.");
        foreach (var server in done.Journals.GroupBy(one => one.Server).OrderBy(group => group.Key, StringComparer.Ordinal))
            output.Say($"  on {server.Key}: {string.Join(' ', server.Select(one => one.Region))}");
    }

    private static async Task WaitForPlayAsync(MeshApi coordinator, ParseResult parsed, IAnsiConsole output, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        while (await AwaitedAsync(coordinator, parsed, cancellation) is { } awaited)
        {
            if (clock.Elapsed > OpeningTimeMax)
                throw new CommandException(ExitCode.Refused, $"Players cannot log in yet: {awaited}. See 'ops map', then try again.");
            await Task.Delay(Interval, cancellation);
        }

        output.Say("Players can log in here.");
    }

    private static async Task<string?> AwaitedAsync(MeshApi coordinator, ParseResult parsed, CancellationToken cancellation)
    {
        if (await TryReadRegionsAsync(coordinator, cancellation) is not { } regions)
            return "the coordinators have no leader";
        if (regions.Count == 0 || regions.Any(region => !region.Open))
            return "not all regions are open";

        var asksGateway = MeshApi.UsesGateway(parsed) || parsed.GetValue(MeshApi.Gateway) is not null;
        return !asksGateway || await GatewayProbe.ReadAsync(parsed, cancellation) == GatewayState.Ready ? null : "the gateway is not ready";
    }

    /// <summary>Null without a leader, which the caller reports.</summary>
    private static async Task<IReadOnlyList<Region>?> TryReadRegionsAsync(MeshApi coordinator, CancellationToken cancellation)
    {
        try
        {
            return await coordinator.ReadAsync<IReadOnlyList<Region>>("regions", cancellation);
        }
        catch (CommandException)
        {
            return null;
        }
    }
}

/// <summary>How a cluster stands, as <c>/v1/mesh/standby</c> shows it.</summary>
internal sealed record StandbyState(bool IsStandby, int Servers, bool IsActiveMeshSilent)
{
    public bool IsReady => IsStandby && Servers > 0;
}

/// <summary>What a takeover has cost.</summary>
internal sealed record Takeover(DateTimeOffset? LastAliveAt, int Players, IReadOnlyList<Forfeit> Journals);
