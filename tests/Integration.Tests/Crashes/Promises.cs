using PlanetarySurvival.Bots.Reports;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>What a crowd and the database say at the end of a run about everything that was acknowledged.</summary>
/// <param name="Report">The crowd's.</param>
/// <param name="Standing">The structures that are left, compared with the database.</param>
/// <param name="AreBack">Whether all bots played at the end.</param>
/// <param name="FencesPassed">Writes of an older authority that the database committed.</param>
internal sealed record Promises(CrowdReport Report, EstateCheck Standing, bool AreBack, long FencesPassed)
{
    /// <summary>Ends the crowd and compares.</summary>
    public static async Task<Promises> CollectAsync(RunningMesh mesh, RunningMesh.Crowd crowd, bool areBack, TimeSpan patience)
    {
        crowd.End();
        var report = await crowd.ReportAsync();
        await using var database = await mesh.OpenDatabaseAsync();
        var standing = await StandingStructures.CompareAsync(database, [.. report.EachPlayer.Select(player => player.Estate)], patience);
        return new Promises(report, standing, areBack, await PassedFences.CountAsync(database));
    }

    public bool AreKept => AreBack && Report.Items.Checks > 0 && Violations.All(promise => promise.Count == 0);

    private EstateCheck Machines => Report.Structures + Standing;

    private (string What, long Count)[] Violations =>
    [
        ($"acknowledged inputs taken back, of {Report.Inputs.Safe}", Report.Inputs.SafeBroken),
        ($"units of items lost, in {Report.Items.Checks} looks", Report.Items.Lost),
        ("units of items doubled", Report.Items.Doubled),
        ($"structures or units in them lost, in {Report.Structures.Checks} taken down and {Standing.Checks} left", Machines.Lost),
        ("structures or units in them doubled", Machines.Doubled),
        ("writes that passed a fence", FencesPassed),
    ];

    /// <summary>Prints the counts. True if every promise was kept.</summary>
    public bool Print(Action<string> print)
    {
        print("");
        print($"{Report.Bots} bots, {(AreBack ? "all" : "NOT all")} back at the end, {Report.Disconnects} sessions lost, " +
            $"{Report.Relogs} logouts, {Report.Transfers} transfers, {Report.Inputs.Lost} inputs without an answer");
        print($"machines mined {Machines.Mined} units and burned {Machines.Burned}");
        foreach (var (what, count) in Violations)
            print($"{what,-70}{count,10}");
        return AreKept;
    }
}
