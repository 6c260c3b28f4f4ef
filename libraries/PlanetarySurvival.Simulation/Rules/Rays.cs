using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Finds the first thing along a ray.</summary>
internal static class Rays
{
    /// <summary>
    /// With <paramref name="seenBy"/>, players and moving entities are where that player saw them. The hit has their present state.
    /// </summary>
    public static GameRayHit? Cast(
        TerrainLedger terrain, SolidStructures solids, Surroundings surroundings, in Entity self, in GameRay ray, double metres, Player? seenBy)
    {
        var from = DoubleVector.From(ray.From);
        var way = DoubleVector.From(ray.Direction).NormalizedOr(default);
        var hit = default(Entity?);
        if (GroundQueries.TryRaycast(terrain.Field, ray.From, new GroundRayQuestion(default, way.ToSingle(), (float)metres), out var ground))
        {
            metres = ground.DistanceMetres;
            hit = default(Entity);
        }

        var except = new BodyId(self.Id.IsPlayer ? 0 : self.Id.Value);
        var solid = solids.FirstAlong(from, from + way * metres, except);
        if (solid is var (box, share))
        {
            metres *= share;
            hit = box.Kind != SolidKind.Structure ? default(Entity)
                : surroundings.TryFind(box.Structure, out var structure) ? structure.Entity
                : new Entity { Id = box.Structure };
        }

        var beam = new Beam(from, way);
        foreach (var player in surroundings.Players)
        {
            if (player.Id != self.Id && MeetsUpright(beam, surroundings, player, seenBy, ref metres))
                hit = player;
        }

        foreach (var (entity, type) in surroundings.EntitiesAround(self.Place))
        {
            if (type.Motion == EntityMotion.None || entity.Id == self.Id)
                continue;

            if (entity.IsUpright
                ? MeetsUpright(beam, surroundings, entity, seenBy, ref metres)
                : MeetsSphere(beam, surroundings.AsSeen(entity, seenBy)!.Value.Place, type.Shape, ref metres))
                hit = entity;
        }

        if (hit is not { } first)
            return null;

        var place = WorldPosition.From(ray.From, (way * metres).ToSingle());
        if (!first.Id.IsNone)
            return new GameRayHit(place, metres, first with { Metres = first.Place.DistanceMetres(self.Place) });

        return new GameRayHit(place, metres, default)
        {
            Piece = solid?.Box is { Kind: SolidKind.Piece } part ? solids.Scenery!.FindPiece(part.Structure.Value, part.Centre, 0) : null,
            Plant = solid?.Box is { Kind: SolidKind.Plant } trunk ? solids.Scenery!.FindPlant(trunk.Structure.Value) : null,
        };
    }

    private static bool MeetsUpright(in Beam beam, Surroundings surroundings, in Entity entity, Player? seenBy, ref double metres) =>
        (seenBy is not null || IsNear(beam, entity.Place, metres)) && surroundings.AppearanceOf(entity, seenBy, beam) is { } seen &&
        IsNear(beam, seen.Place, metres) && surroundings.FigureOf(seen).Meets(beam, ref metres);

    private static bool IsNear(in Beam beam, WorldPosition feet, double metres) =>
        beam.EntryOf(DoubleVector.From(feet), Figure.ReachMetres) < metres;

    private static bool MeetsSphere(in Beam beam, WorldPosition centre, in BodyShape shape, ref double metres)
    {
        var radius = Math.Max(shape.HalfX, Math.Max(shape.HalfY, shape.HalfZ));
        if (beam.EntryOf(DoubleVector.From(centre), radius) is not { } entry || entry >= metres)
            return false;

        metres = entry;
        return true;
    }
}
