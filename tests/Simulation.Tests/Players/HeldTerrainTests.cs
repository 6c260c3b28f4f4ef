using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Streaming;

namespace PlanetarySurvival.Simulation.Tests.Players;

public sealed class HeldTerrainTests
{
    /// <summary>
    /// The player has come back, and the server's states 1 and 2 may still be on their way to a client that lists 3 and none.
    /// </summary>
    [Fact]
    public void A_list_counts_only_where_no_earlier_message_can_overwrite_it()
    {
        var terrain = new HeldTerrain { Chunks = { [Chunk(0)] = 1, [Chunk(1)] = 2, [Chunk(2)] = 4 } };

        terrain.Take([new(Chunk(0), 3), new(Chunk(2), 4), new(Chunk(3), 5)]);
        terrain.Take([new(Chunk(0), 3), new(Chunk(2), 4), new(Chunk(3), 5)]);

        Assert.All([Chunk(0), Chunk(1)], chunk => Assert.True(terrain.Chunks[chunk] > 5));
        Assert.Equal((4ul, 5ul), (terrain.Chunks[Chunk(2)], terrain.Chunks[Chunk(3)]));
    }

    [Fact]
    public void Ever_new_lists_take_bounded_memory()
    {
        var terrain = new HeldTerrain();

        for (var i = 0; i < 2000; i += 100)
            terrain.Take([.. Enumerable.Range(i, 100).Select(x => new GroundStamp(Chunk(x), 1))]);

        Assert.InRange(terrain.Chunks.Count, 100, 2 * ProtocolLimits.GroundChunksMax);
    }

    private static ChunkId Chunk(int x) => new(x, 0, 0);
}
