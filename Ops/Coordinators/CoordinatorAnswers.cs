using PlanetarySurvival.Ops.Mesh;

namespace PlanetarySurvival.Ops.Coordinators;

/// <summary>A game server, as <c>/v1/mesh/servers</c> shows it.</summary>
internal sealed record Server(
    string Name, string State, bool Drained, string Zone, int Regions, int Backups, uint Players, double Strain, double TickMillisecondsP99, double CpuCores,
    double MemoryMegabytes, double SentMegabits, double ReceivedMegabits, string? Build = null, Exclusion? Exclusion = null);

/// <summary>Why the leader gives a server no regions, or only few.</summary>
internal sealed record Exclusion(string Reason, string Evidence, bool OnProbation);

/// <summary>A region, as <c>/v1/mesh/regions</c> shows it. <c>Closed</c> is added from the gateway's <c>/v1/mesh</c>.</summary>
internal sealed record Region(
    string Id, ulong Epoch, string Owner, string? Backup, bool BackupSynced, bool Open, bool Moving, uint Players, bool Dividing, bool Uniting,
    Closure? Closed = null);

/// <summary>All servers and regions.</summary>
internal sealed record MeshMap(IReadOnlyList<Server> Servers, IReadOnlyList<Region> Regions);

/// <summary>A region and its owners so far, the newest first; they are null if the database does not answer.</summary>
internal sealed record RegionHistory(Region? Now, IReadOnlyList<PastOwner>? Owners);

internal sealed record PastOwner(ulong Epoch, string Owner, DateTimeOffset Since);

/// <summary>What the planner would do.</summary>
internal sealed record Plan(bool BalancingPaused, IReadOnlyList<PlanStep> Steps);

internal sealed record PlanStep(string What, string Reason);

/// <summary>The world's time beside the time of day of most machines.</summary>
internal sealed record Clocks(DateTimeOffset WorldTime, DateTimeOffset MeshTime, bool NeedsConfirmation);

/// <summary>A journal that <c>ops forfeit --all</c> gave up.</summary>
internal sealed record Forfeit(string Region, string Server);

/// <summary>An isolated region or player, or a handler.</summary>
internal sealed record Part(string Kind, string Id, string Detail);
