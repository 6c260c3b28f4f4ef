using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Building;

/// <summary>Digs and fills: of a ball, the part that lies in one region of ours.</summary>
internal sealed class TerrainTools(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players, TerrainUpdates updates, GhostExchange ghosts,
    KnownStructures structures, SolidStructures solids, GroundedEntities grounded)
{
    public const double SizesPerMetre = 16;

    private const byte FullStrength = 255;
    private const int RadiusUnitsPerSize = WorldPosition.UnitsPerMetre / (int)SizesPerMetre;

    private readonly TerrainChanges _changes = new();
    private readonly RecentFills _fills = new();

    /// <summary>The ball of an action. False if players have no such tool.</summary>
    public static bool TryBall(WorldPosition place, byte size, out TerrainBrush ball)
    {
        ball = default;
        return size is >= PlayerAction.RadiusMin and <= PlayerAction.RadiusMax && TerrainBrush.TrySphere(place, size * RadiusUnitsPerSize, out ball);
    }

    /// <summary>Removes terrain, unless something is built on it. <paramref name="unearned"/> of its units earn no experience.</summary>
    public ActionRefusal Dig(OwnedRegion region, in TerrainBrush ball, ref MaterialAmounts gained, out long unearned)
    {
        unearned = 0;
        if (IsBuiltOn(ball) || !grounded.TryNote(ball))
            return ActionRefusal.Blocked;
        if (!region.Paging.TryUse(ball.From))
            return ActionRefusal.TooSoon;
        if (!TerrainEdits.WouldDig(terrain.Field, ball, FullStrength, region.Id, context.Content))
            return ActionRefusal.Nothing;

        _changes.Clear();
        var before = gained.Total;
        var outcome =
            TerrainEdits.Dig(terrain.Field, ball, FullStrength, ref gained, part: region.Id, changes: _changes, content: context.Content);
        unearned = _fills.Take(ball.From, gained.Total - before);
        return Finish(region, ball, outcome);
    }

    /// <summary>Adds terrain around the players that stand there, unless something is built there.</summary>
    public ActionRefusal Fill(OwnedRegion region, in TerrainBrush ball, Material material, ref MaterialAmounts carried)
    {
        if (IsBuiltOn(ball) || !grounded.TryNote(ball))
            return ActionRefusal.Blocked;
        if (!region.Paging.TryUse(ball.From))
            return ActionRefusal.TooSoon;

        _changes.Clear();
        Span<TerrainBrush> spared = stackalloc TerrainBrush[TerrainEdits.SparedMax];
        var count = 0;
        foreach (var player in players.All)
        {
            if (!TrySpare(ball, TerrainBrush.Around(player.Body, player.Region.Origin), spared, ref count))
                return ActionRefusal.Nothing;
        }

        foreach (var ghost in ghosts.Ghosts)
        {
            var body = new PlayerBody { Position = ghost.Place.RelativeTo(region.Origin) };
            if (!TrySpare(ball, TerrainBrush.Around(body, region.Origin), spared, ref count))
                return ActionRefusal.Nothing;
        }

        spared = spared[..count];
        if (!TerrainEdits.WouldFill(terrain.Field, ball, material, FullStrength, carried[(int)material], spared, region.Id))
        {
            var hasRoom = TerrainEdits.WouldFill(terrain.Field, ball, material, FullStrength, VoxelContent.UnitsMax, spared, region.Id);
            return hasRoom ? ActionRefusal.NotCarried : ActionRefusal.Nothing;
        }

        var before = carried.Total;
        var outcome = TerrainEdits.Fill(terrain.Field, ball, material, FullStrength, ref carried, spared: spared, part: region.Id, changes: _changes);
        _fills.Add(ball.From, before - carried.Total);
        return Finish(region, ball, outcome);
    }

    private bool IsBuiltOn(TerrainBrush ball)
    {
        structures.Update();
        var (centre, metres) = (DoubleVector.From(ball.From), ball.RadiusUnits / (double)WorldPosition.UnitsPerMetre);
        return structures.Near(ball.From, metres + 2 * Structure.MetresMax)
                .Exists(known => BuildRules.IsBuiltOn(known.Kind, known.Entity.Body, ball)) ||
            (solids.Scenery is { } scenery && scenery.PiecesNear(centre, metres + Piece.ReachMetres)
                .Exists(piece => scenery.BoxesOf(piece).Exists(box => box.SquareMetresTo(centre) < metres * metres)));
    }

    /// <summary>False if there are too many to spare.</summary>
    private static bool TrySpare(in TerrainBrush ball, in TerrainBrush capsule, Span<TerrainBrush> spared, ref int count)
    {
        if (!ball.WouldCover(capsule.From, capsule.To, capsule.RadiusUnits))
            return true;
        if (count == spared.Length)
            return false;

        spared[count++] = capsule;
        return true;
    }

    private ActionRefusal Finish(OwnedRegion region, in TerrainBrush ball, in EditOutcome outcome)
    {
        if (outcome.Refusal != EditRefusal.None)
            return ActionRefusal.Full;

        updates.Changed(region, _changes);
        grounded.Follow();
        regions.WakeNear(ball.From, ball.RadiusUnits / (double)WorldPosition.UnitsPerMetre);
        return ActionRefusal.None;
    }
}
