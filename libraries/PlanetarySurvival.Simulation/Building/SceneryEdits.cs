using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Changes pieces and plants, for players, the game and operators. A change is an edit of one chunk, so it is logged, saved and sent like
/// a dig, in the log frame of what pays for it.
/// </summary>
internal sealed class SceneryEdits(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids, TerrainUpdates updates,
    KnownStructures structures)
{
    private readonly TerrainChanges _changes = new();

    /// <summary>Adds pieces to a chunk of a region, or replaces those with their ids; see <see cref="Piece.Removed"/>.</summary>
    public void Put(OwnedRegion region, ChunkId chunk, IReadOnlyCollection<Piece> pieces)
    {
        if (pieces.Count == 0)
            return;

        Apply(region, chunk, new ChunkScenery(pieces, []));
        foreach (var piece in pieces.Where(piece => piece.Damage == 0))
            regions.WakeNear(piece.Centre, Piece.ReachMetres);
    }

    /// <summary>Takes a plant away until it grows back.</summary>
    public void Fell(OwnedRegion region, Plant plant)
    {
        var regrowsAt = (uint)(context.RunningTime.ToUnixTimeSeconds() + plant.Kind.RegrowsSeconds);
        Apply(region, plant.Chunk, new ChunkScenery([], [new Stump(plant.Id, regrowsAt)]));
        regions.WakeNear(plant.Foot, Piece.ReachMetres);
    }

    public void Regrow(OwnedRegion region, ChunkId chunk, ulong plant) => Apply(region, chunk, new ChunkScenery([], [new Stump(plant, 0)]));

    /// <summary>Whether a chunk has room for more pieces of one builder. Those of nobody leave half of it to players.</summary>
    public bool HasRoomFor(ChunkId chunk, IReadOnlyList<Piece> added)
    {
        var builder = added[0].Builder;
        Piece[] all = [.. terrain.Field.SceneryOf(chunk)?.Pieces ?? [], .. added];
        var share = builder.IsNone ? ChunkScenery.WeightMax / 2 : context.Options.PiecesPerOwnerMax;
        return HasRoomIn(chunk) && ChunkScenery.WeightOf(all) <= ChunkScenery.WeightMax &&
            ChunkScenery.WeightOf(all.Where(piece => piece.Builder == builder)) <= share;
    }

    /// <summary>False if it has no edits yet, and memory is full while nothing can be paged out.</summary>
    public bool HasRoomIn(ChunkId chunk) => terrain.Field.DeltaOf(chunk) is not null || terrain.Field.HasRoom(1, 0);

    /// <summary>Whether a structure stands on a piece, which then stays, like the ground under one.</summary>
    public bool CarriesStructure(Piece piece)
    {
        structures.Update();
        return structures.Near(piece.Centre, Piece.ReachMetres + Structure.MetresMax)
            .Exists(known => BuildRules.StandsOn(known.Entity.Body, piece, solids.Scenery!));
    }

    /// <summary>Records a <see cref="StructureEvent"/> for operators.</summary>
    public void Record(StructureEventKind kind, PlayerId player, ulong epoch, uint input, in Piece piece) =>
        context.Output.Requests.Add(new StructureEvent(
            kind, player, epoch, input, piece.Builder, piece.Id, new Item(piece.Kind), piece.Centre, default, context.TimeOfDay)
        {
            TypeName = solids.Scenery!.KindOf(piece).Name,
            IsOfPiece = true,
        });

    private void Apply(OwnedRegion region, ChunkId chunk, ChunkScenery change)
    {
        _changes.Clear();
        _changes.Apply(terrain.Field, chunk, change);
        updates.Changed(region, _changes);
    }
}
