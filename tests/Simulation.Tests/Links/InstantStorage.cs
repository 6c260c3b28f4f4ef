using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Stands in for a server's database and terrain worker. It answers at once, and keeps nothing that is saved.</summary>
/// <param name="stored">The entities that regions are loaded with.</param>
/// <param name="places">Where each player enters the world.</param>
internal sealed class InstantStorage(EntityRecord[] stored, Dictionary<PlayerId, WorldPosition> places)
{
    private static readonly ConcurrentDictionary<ChunkId, ChunkVoxels> Chunks = new();

    /// <summary>The players' rows in all checkpoints so far.</summary>
    public long RowsSaved { get; private set; }

    /// <summary>Requests for other parts are ignored.</summary>
    public void Answer(Simulation simulation, SimulationRequest request)
    {
        switch (request)
        {
            case LoadRegion load:
                EntitySave[] rows = [.. stored.Where(entity => load.Region.Contains(entity.Body.Place)).Select(GameRig.Row)];
                simulation.RegionLoaded(new RegionLoad(load.Region, load.Epoch, SaveOutcome.Committed, IsNew: false, [], rows));
                break;
            case LoadPlayer load:
                var place = places[load.Player];
                simulation.PlayerLoaded(new PlayerLoad(
                    load.Connection, load.Player, load.Session, LoadOutcome.Claimed, 1, RegionId.At(place, 0), place, default));
                break;
            case SaveRegion save:
                RowsSaved += save.Players.Count;
                simulation.RegionSaved(new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, []));
                break;
            case ProbeDatabase:
                simulation.DatabaseProbed(new DatabaseProbed([]));
                break;
            case LoadDirectives load:
                simulation.DirectivesLoaded(new DirectivesLoad(load, new Directives()));
                break;
            case GenerateChunk { Blank: var blank }:
                var made = Chunks.GetOrAdd(blank.Id, id => ChunkVoxels.Generate(GameRig.Planet, id));
                made.Density.CopyTo(blank.Density, 0);
                made.Material.CopyTo(blank.Material, 0);
                simulation.ChunkGenerated(blank);
                break;
        }
    }
}
