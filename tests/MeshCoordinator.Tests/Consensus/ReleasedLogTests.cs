using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

public sealed class ReleasedLogTests
{
    [Theory]
    [InlineData("dd1dfa4")]
    [InlineData("7fdf523")]
    [InlineData("e97e50fd")]
    [InlineData("29ded457")]
    [InlineData("3d4dd7ab")]
    [InlineData("3f13dab5")]
    public async Task A_released_snapshot_and_log_give_the_map_that_their_own_build_had(string release)
    {
        await using var group = new RaftGroup(size: 1) { Voters = 1 };
        await using (var archive = new GZipStream(File.OpenRead(Fixtures.PathOf(release, "coordinator.tar.gz")), CompressionMode.Decompress))
            await TarFile.ExtractToDirectoryAsync(archive, Directory.CreateDirectory(group.FolderOf(0)).FullName, overwriteFiles: false);

        await group.StartAllAsync();

        AssertContains(
            JsonNode.Parse(await File.ReadAllTextAsync(Fixtures.PathOf(release, "expected-map.json"))),
            JsonNode.Parse(MeshMapJson.Write(group.Logs[0]!.Applied)));
        Assert.Equal(
            Fixtures.PathOf(release, "expected-isolations.txt") is var path && File.Exists(path) ? await File.ReadAllLinesAsync(path) : [],
            group.Logs[0]!.Applied.Isolations.Select(one => $"{one.Part}: {one.Detail}"));
        if (Fixtures.PathOf(release, "expected-regions.txt") is var regions && File.Exists(regions))
            Assert.Equal(await File.ReadAllLinesAsync(regions), RegionLines(group.Logs[0]!.Applied));
    }

    /// <summary>What decides who may get a region's next lease. The map does not show it.</summary>
    internal static IEnumerable<string> RegionLines(MeshState state) =>
        from region in state.Regions.Values
        let former = region.FormerOwners.Select(owner => $"{owner.Incarnation.Value} at epoch {owner.Epoch}")
        let reserved = region.Reservation is { } next ? $"{next.Incarnation.Value} at epoch {next.Epoch}" : "nobody"
        select $"region {region.Id}: owner gone {region.OwnerGone}, cold {region.Cold}, settled {region.Settled}, reserved for {reserved}, " +
            $"former owners [{string.Join(", ", former)}]";

    // Later builds may add fields.
    private static void AssertContains(JsonNode? expected, JsonNode? actual)
    {
        switch (expected)
        {
            case JsonObject fields:
                Assert.All(fields, field => AssertContains(field.Value, actual![field.Key]));
                break;
            case JsonArray items:
                Assert.Equal(items.Count, actual!.AsArray().Count);
                Assert.All(items, (item, i) => AssertContains(item, actual[i]));
                break;
            default:
                Assert.Equal(expected?.ToJsonString(), actual?.ToJsonString());
                break;
        }
    }
}
