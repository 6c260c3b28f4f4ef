using System.IO.Compression;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Client.Tests.Gateway;

public sealed class PlanetDownloadTests
{
    private readonly PlanetDownload _download = new();
    private readonly byte[] _design = DesignFormat.Write(new Planet(1, new PlanetBuilder(8000) { Height = 9 }).Design);
    private readonly List<int> _asked = [];
    private int _failingPart = -1;

    [Fact]
    public async Task An_interrupted_download_counts_as_progress_and_goes_on_where_it_stopped()
    {
        _failingPart = 2;
        Assert.True((await Assert.ThrowsAsync<GatewayException>(() => GetAsync(_design))).IsProgress);
        Assert.False((await Assert.ThrowsAsync<GatewayException>(() => GetAsync(_design))).IsProgress);

        _failingPart = -1;
        var planet = await GetAsync(_design);

        Assert.Equal(8009, planet.Surface(default).MetresFromCentre, 0.1);
        Assert.Same(planet, await GetAsync(_design));
        Assert.Equal([0, 1, 2, 2, 2, 3], _asked);
    }

    [Fact]
    public async Task A_planet_of_a_later_release_asks_for_an_update()
    {
        var failure = await Assert.ThrowsAsync<GatewayException>(() => GetAsync([2, .. _design[1..]]));

        Assert.Equal((ProblemReason.UpdateNeeded, false), (failure.Reason, failure.Transient));
    }

    [Fact]
    public async Task Other_bytes_than_the_ticket_names_are_refused() =>
        Assert.Contains("damaged", (await Assert.ThrowsAsync<GatewayException>(() => GetAsync(_design, id: 7))).Message);

    private Task<Planet> GetAsync(byte[] design, ulong? id = null)
    {
        var compressed = new byte[design.Length];
        Assert.True(BrotliEncoder.TryCompress(design, compressed, out var length));
        var parts = compressed[..length].Chunk(length / 4 + 1).ToArray();
        return _download.GetAsync(
            new PlanetAnswer($"{id ?? DesignFormat.Fingerprint(design):x16}", Seed: 1, parts.Length), GetPart, default);

        Task<byte[]> GetPart(int part)
        {
            _asked.Add(part);
            return part == _failingPart ? throw new GatewayException(GatewayFailure.Unreachable, "No link.") : Task.FromResult(parts[part]);
        }
    }
}
