using System.Numerics;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>What is left of a structure that fell apart: item drops of all that it was made of and that was in it.</summary>
internal static class Ruins
{
    private const int Piles = 4;
    private const uint GramsPerDrop = 250 * EntityRecord.UnitsMax;

    /// <summary>Item drops of all that a player carried, around its feet.</summary>
    public static IEnumerable<EntityRecord> Above(WorldPosition feet, Stock items, Func<BodyId> nextId, TickContext context, SolidStructures solids)
    {
        var space = EntityRecord.AtRest(default, default, 1, Vertical.Above(feet, 1)).Body;
        return Of(space with { Shape = BodyShape.Box(1.2f, 0.5f, 1.2f), Rotation = Walking.Upright(feet, 0) }, items, nextId, context, solids);
    }

    /// <summary>The most units in one item drop: what one action can drop, or more if they weigh no more than that much stone.</summary>
    public static uint UnitsPerDrop(ItemId item, GameContent content) =>
        Math.Clamp(GramsPerDrop / (content.FindItem(item)?.Grams ?? 1), byte.MaxValue * item.UnitsPerSize, EntityRecord.UnitsMax);

    /// <summary>Whether something may be placed at a spot near its source.</summary>
    public static bool IsWayClear(WorldPosition source, WorldPosition spot, SolidStructures solids, BodyId except = default) =>
        !solids.IsBetween(DoubleVector.From(source), DoubleVector.From(spot), except, wallsOnly: true);

    /// <summary>One item drop of each item, or more if one cannot hold all of it. They lie in four piles where the structure stood.</summary>
    public static IEnumerable<EntityRecord> Of(BodyRecord structure, Stock items, Func<BodyId> nextId, TickContext context, SolidStructures solids)
    {
        var turn = new Quaternion(structure.Rotation.X, structure.Rotation.Y, structure.Rotation.Z, structure.Rotation.W);
        var (heights, count) = (new float[Piles], 0);
        foreach (var (item, all) in items)
        {
            for (var left = all; left > 0;)
            {
                var units = Math.Min(left, UnitsPerDrop(item, context.Content));
                var drop = EntityRecord.AtRest(nextId(), item, units, structure.X, structure.Y, structure.Z, context.Content);
                var pile = count++ % Piles;
                var half = drop.Body.Shape.HalfY;
                var middle = Vector3.Transform(
                    new Vector3(
                        structure.Shape.HalfX * (pile % 2 - 0.5f), heights[pile] + half - structure.Shape.HalfY, structure.Shape.HalfZ * (pile / 2 - 0.5f)),
                    turn);
                heights[pile] += 2 * half;
                left -= units;
                if (!IsWayClear(structure.Place, WorldPosition.From(structure.Place, middle), solids, structure.Id))
                    middle = default;
                yield return drop with
                {
                    Body = drop.Body with { X = structure.X + middle.X, Y = structure.Y + middle.Y, Z = structure.Z + middle.Z },
                };
            }
        }
    }
}
