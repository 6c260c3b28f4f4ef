using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Finds the first thing along a ray.</summary>
internal static class Rays
{
    private const double BodyRadiusMetres = 0.4;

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

        foreach (var player in surroundings.Players)
        {
            if (player.Id != self.Id && Meets(from, way, surroundings.AsSeen(player, seenBy), BodyRadiusMetres, ref metres))
                hit = player;
        }

        foreach (var (entity, type) in surroundings.EntitiesAround(self.Place))
        {
            var radius = entity.IsUpright ? BodyRadiusMetres : Math.Max(type.Shape.HalfX, Math.Max(type.Shape.HalfY, type.Shape.HalfZ));
            if (type.Motion != EntityMotion.None && entity.Id != self.Id &&
                Meets(from, way, surroundings.AsSeen(entity, seenBy), radius, ref metres))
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

    // A capsule is five overlapping spheres.
    private static bool Meets(DoubleVector from, DoubleVector way, in Entity entity, double radius, ref double metres)
    {
        var place = DoubleVector.From(entity.Place);
        if ((place - from).Length > metres + radius + 2)
            return false;
        if (!entity.IsUpright)
            return Meets(place - from, way, radius, ref metres);

        var (up, meets) = (place.NormalizedOr(default), false);
        for (var i = 0; i < 5; i++)
            meets |= Meets(place + up * (radius + 0.25 * i) - from, way, radius, ref metres);
        return meets;
    }

    private static bool Meets(DoubleVector centre, DoubleVector way, double radius, ref double metres)
    {
        var along = DoubleVector.Dot(centre, way);
        var halfChordSquared = radius * radius - (centre.LengthSquared - along * along);
        if (halfChordSquared < 0 || along + Math.Sqrt(halfChordSquared) < 0 || along - Math.Sqrt(halfChordSquared) >= metres)
            return false;

        metres = Math.Max(0, along - Math.Sqrt(halfChordSquared));
        return true;
    }
}
