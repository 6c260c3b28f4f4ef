using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Queries;

namespace PlanetarySurvival.Play;

/// <summary>What a player points at within reach: a point of the terrain, or of a piece, plant, item drop, structure or creature.</summary>
internal sealed record Aim(Vector3 Place, Vector3 Normal, BodyView? Body = null)
{
    // Servers allow 6 m from the hand, and the ray may start at the eyes.
    private const float ReachMetres = 5.2f;
    private const float StepMetres = 0.1f;
    private const float PlayerRadiusMetres = 0.35f;

    public SceneryHit? Scenery { get; init; }

    public static Aim? Along(Placement pointer, GameClient client)
    {
        var ray = new GroundRayQuestion(pointer.Position, Vector3.Transform(Vector3.UnitZ, pointer.Rotation), ReachMetres);
        var aim = GroundQueries.TryRaycast(client.Field!, client.Origin, ray, out var ground) ? new Aim(ground.Position, ground.Normal) : null;
        var nearest = aim is null ? ReachMetres : ground.DistanceMetres;
        if (client.PointAt(ray.From, ray.Direction) is { } hit &&
            Vector3.Distance(hit.Place, ray.From) is var distance && distance < nearest)
        {
            // Just before its surface, which would otherwise be in the way of a hand that reaches for it.
            aim = new Aim(hit.Place - ray.Direction * 0.01f, -ray.Direction) { Scenery = hit };
            nearest = distance;
        }

        foreach (var body in client.Bodies)
        {
            if (Vector3.Distance(body.Centre.Position, ray.From) > 2 * ReachMetres)
                continue;

            for (var metres = 0f; metres < nearest; metres += StepMetres)
            {
                var place = ray.From + ray.Direction * metres;
                if (Touches(body, place, client.Content))
                    (aim, nearest) = (new Aim(place, -ray.Direction, body), metres);
            }
        }

        return aim;
    }

    /// <summary>The target of a game's action: a player in front of what is aimed at, or else that body.</summary>
    public static EntityId TargetAlong(Placement pointer, Aim? aim, GameClient client)
    {
        var direction = Vector3.Transform(Vector3.UnitZ, pointer.Rotation);
        var reach = aim is null ? ReachMetres : Vector3.Distance(aim.Place, pointer.Position);
        for (var metres = 0f; metres < reach; metres += StepMetres)
        {
            var place = pointer.Position + direction * metres;
            foreach (var other in client.Others)
            {
                var spine = other.Head.Position - other.Body.Position;
                var height = Math.Clamp(Vector3.Dot(place - other.Body.Position, spine) / spine.LengthSquared(), 0, 1);
                if (Vector3.Distance(place, other.Body.Position + spine * height) < PlayerRadiusMetres)
                    return other.Id;
            }
        }

        return aim?.Body?.Id ?? default;
    }

    private static bool Touches(BodyView body, Vector3 place, GameContent content)
    {
        var local = body.Centre.To(Placement.None with { Position = place }).Position;
        var parts = content.FindStructure(body.Item.Number)?.Solid ?? [new(body.Shape, default)];
        return parts.Any(part =>
            Vector3.Abs(local - part.Middle) - new Vector3(part.Shape.HalfX, part.Shape.HalfY, part.Shape.HalfZ)
                is { X: < StepMetres, Y: < StepMetres, Z: < StepMetres });
    }
}
