using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// Has a worker generate the chunks around the players. Until a chunk is ready, the field computes the same voxels from the planet, so no
/// tick waits and no result depends on when a chunk arrives.
/// </summary>
internal sealed class TerrainStage(TickContext context, OwnedRegions regions, TerrainLedger terrain, TerrainOptions options)
{
    // A third of a second: the fastest body comes 20 m further, and the demand looks a second ahead.
    private const uint TicksPerRound = 30;

    // What a tick hands over at most. A worker on a Zen 5 core makes 6 chunks in a tick without vectors and 138 with the widest.
    private const int RequestsPerTickMax = 32;

    private readonly ChunkDemand _demand = new(terrain.Field);

    public void Step()
    {
        if (context.Tick % TicksPerRound == 0)
            Look();

        for (var i = 0; i < RequestsPerTickMax && _demand.TryTake(out var chunk); i++)
            context.Output.Requests.Add(new GenerateChunk(terrain.Field.Blank(chunk)));
    }

    /// <summary>A <see cref="GenerateChunk"/> was done.</summary>
    public void Generated(ChunkVoxels chunk) => _demand.Install(chunk);

    private void Look()
    {
        _demand.Begin();
        foreach (var region in regions)
        {
            foreach (var player in region.Players)
                _demand.Add(player.Place, player.Body.Velocity, options.RadiusMetres);
            foreach (var entity in region.Entities.Game.Awake)
            {
                if (entity.Record is { Motion: EntityMotion.Walking, Body: var body })
                    _demand.Add(body.Place, body.Velocity, radiusMetres: 0);
            }
        }

        _demand.Arrange();
    }
}

/// <summary>Fill a blank with the voxels that the planet has there; answered with the same, filled. Always answered while the process lives.</summary>
public sealed record GenerateChunk(ChunkVoxels Blank) : SimulationRequest;
