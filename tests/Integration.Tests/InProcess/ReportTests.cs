using System.Text.RegularExpressions;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Integration.Tests.InProcess;

[Trait("Tier", "2")]
public sealed class ReportTests
{
    [Fact]
    public async Task An_operator_reads_what_a_reported_player_said_before_it_left()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var victim = await Walker.EnterAsync(mesh, "report-victim", spawn: Spawn.At(600, 3));
        await using var bully = await Walker.EnterAsync(mesh, "report-bully", spawn: Spawn.At(600, -3));
        var (heard, result) = (false, default(ReportResult));
        victim.Client.Heard += line => heard |= line.Player == bully.Client.Player;
        victim.Client.ReportAnswered += answered => result = answered;

        await bully.UntilAsync(client => client.Say("you\u2028fool"), "speaks");
        await victim.UntilAsync(_ => heard, "hears it");
        await bully.DisposeAsync();
        Assert.True(victim.Read(client => client.Report(bully.Client.Player, "insults")));
        await victim.UntilAsync(_ => !result.Player.IsNone, "gets an answer");

        Assert.Equal(ReportOutcome.Stored, result.Outcome);
        var id = Regex.Match(await mesh.OpsAsync("reports", "--about", "report-bully"), "[0-9a-f]{16}").Value;
        Assert.Matches(@"(?s)report-victim\W+report-bully\W+insults.+report-bully\W+you fool", await mesh.OpsAsync("reports", id));
    }
}
