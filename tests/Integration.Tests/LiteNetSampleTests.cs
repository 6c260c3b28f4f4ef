using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

[Collection(SharedMesh.Name)]
[Trait("Tier", "2")]
public sealed class LiteNetSampleTests(MeshApplication mesh)
{
    [Fact]
    public async Task The_sample_logs_in_and_runs_over_a_border_to_another_server()
    {
        await using var sample = ChildProcess.Start(
            AppContext.BaseDirectory, ["dotnet", Path.Combine(AppContext.BaseDirectory, "LiteNet.dll"), mesh.Gateway.BaseAddress!.AbsoluteUri]);

        await Wait.UntilAsync(() => sample.HasExited, "the sample ends", TimeSpan.FromMinutes(3));

        Assert.True(sample.ExitCode == 0, sample.Output);
        var crossing = Regex.Match(
            sample.Output, @"(?s)is in region \S+ on (\S+)\.\s.*crossed the border to region \S+ on (?!\1)(\S+)\.\s");
        Assert.True(crossing.Success, sample.Output);
        Assert.Contains($"{crossing.Groups[2]} disconnected: Left", sample.Output, StringComparison.Ordinal);

        // The player may be on its way back, so the first server must not be left connected.
        Assert.Contains($"{crossing.Groups[1]} disconnected", sample.Output, StringComparison.Ordinal);
    }
}
