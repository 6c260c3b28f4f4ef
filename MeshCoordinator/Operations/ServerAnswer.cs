using System.Text.Json;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>A game server and its load.</summary>
/// <param name="Name">The server's name, such as game-server-0.</param>
/// <param name="State">ready, draining, suspect or dead.</param>
/// <param name="Drained">Whether an operator has drained the server.</param>
/// <param name="Zone">The failure zone; empty if the server reports none.</param>
/// <param name="Regions">Regions that it owns.</param>
/// <param name="Backups">Regions whose replica it holds.</param>
/// <param name="Players">Players for which it is authoritative.</param>
/// <param name="Strain">Smoothed utilisation of its scarcest resource; 1 is full capacity.</param>
/// <param name="TickMillisecondsP99">The 99th percentile of its tick duration.</param>
/// <param name="CpuCores">Cores in use.</param>
/// <param name="MemoryMegabytes">Memory in use.</param>
/// <param name="SentMegabits">Traffic to clients, in Mbit/s.</param>
/// <param name="ReceivedMegabits">Traffic from clients, in Mbit/s.</param>
/// <param name="HeardMillisecondsAgo">Time since its last heartbeat; null if the leader has not received one yet.</param>
internal sealed record ServerAnswer(
    string Name, string State, bool Drained, string Zone, int Regions, int Backups, uint Players, double Strain, double TickMillisecondsP99, double CpuCores,
    double MemoryMegabytes, double SentMegabits, double ReceivedMegabits, long? HeardMillisecondsAgo)
{
    /// <summary>The same on servers that run the same code; empty if it is not known.</summary>
    public string Build { get; init; } = "";

    /// <summary>Why the leader gives it no regions, or only few; null if it is trusted.</summary>
    public ExclusionAnswer? Exclusion { get; init; }

    public static ServerAnswer[] Of(MeshState state, MeshReports reports, TimeSpan now)
    {
        var owned = state.Regions.Values.CountBy(region => region.Owner.Incarnation).ToDictionary();
        var backedUp = state.Regions.Values.CountBy(region => region.Backup?.Incarnation ?? default).ToDictionary();
        return [.. state.Servers.Values.Select(server => Of(
            server, reports.Of(server.Incarnation), state.Drained.Contains(server.Name), owned.GetValueOrDefault(server.Incarnation),
            backedUp.GetValueOrDefault(server.Incarnation), reports.StrainOf(server.Incarnation), now) with
        {
            Build = reports.Of(server.Incarnation)?.Build ?? "",
            Exclusion = reports.Measures.Exclusions.GetValueOrDefault(server.Name) is var (reason, evidence, _, until)
                ? new(JsonNamingPolicy.SnakeCaseLower.ConvertName($"{reason}"), evidence, OnProbation: until <= now)
                : null,
        })];
    }

    private static ServerAnswer Of(ServerRecord server, ServerReport? report, bool drained, int regions, int backups, double strain, TimeSpan now)
    {
        var load = report?.Load ?? default;
        return new ServerAnswer(
            server.Name, MeshMapJson.Word(server.State), drained, report?.Zone ?? "", regions, backups, load.Players, Math.Round(strain, 3),
            load.TickMillisecondsP99, load.Cpu, load.MemoryMegabytes, load.SentMegabits, load.ReceivedMegabits,
            report is null ? null : (long)(now - report.At).TotalMilliseconds);
    }
}

/// <summary>The exclusion of a server.</summary>
/// <param name="Reason">crashes, bad_build, flapping, slow or trial.</param>
/// <param name="Evidence">What the leader has seen.</param>
/// <param name="OnProbation">Whether the pause is over, and it gets a few regions again.</param>
internal sealed record ExclusionAnswer(string Reason, string Evidence, bool OnProbation);
