using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Movement;

/// <summary>Takes a body out of rock that an edit, or a broken record, put around it: never stuck, and no further away than need be.</summary>
internal static class Burial
{
    /// <summary>How far along the gradient: the depth at which the field stops telling where out is.</summary>
    public const double PushMetresMax = 2;

    /// <summary>How far straight up in one tick. Deeper bodies go on in the next tick: 8000 m take 6 s.</summary>
    public const double RiseMetresMax = 16;

    /// <summary>A capsule that reaches no deeper into the rock than this is free.</summary>
    public const double FreeMetres = -0.02;

    private const int PushesMax = 12;

    // Less than the height of the lowest free place that counts, so that none is stepped over.
    private const double RiseStepMetres = 0.4;

    /// <summary>The nearest free place that it finds, or the place <see cref="RiseMetresMax"/> higher if there is none so near.</summary>
    public static DoubleVector Leave(in Solids solids, DoubleVector feet, DoubleVector up) =>
        TryPush(solids.Widened(feet, PushMetresMax), feet, up, out var free) && solids.AllowsPush(feet, free, up)
            ? free
            : Rise(solids, feet, up);

    private static bool TryPush(in Solids solids, DoubleVector feet, DoubleVector up, out DoubleVector free)
    {
        free = feet;
        for (var push = 0; push < PushesMax; push++)
        {
            var worst = Deepest(solids, free, up);
            if (worst.Gap >= FreeMetres)
                return true;

            // Half a metre at most: what is felt deep inside is only roughly the way out.
            free += worst.Normal * Math.Min(-worst.Gap, 0.5);
            if ((free - feet).LengthSquared > PushMetresMax * PushMetresMax)
                return false;
        }

        return Capsule.Clearance(solids, free, up) >= FreeMetres;
    }

    private static DoubleVector Rise(in Solids solids, DoubleVector feet, DoubleVector up)
    {
        // The search does not pause among structures: the next tick would not know on which side of a wall the body belongs.
        var end = RiseMetresMax;
        while (!solids.Around(feet + up * end, PushMetresMax).Boxes.IsEmpty)
            end += PushMetresMax;

        for (var height = RiseStepMetres; height < end; height += RiseStepMetres)
        {
            var place = feet + up * height;

            // One sample tells that most places are in the midst of rock.
            if (solids.Field.Sample(place + up * Capsule.MiddleMetres, out _) >= 0)
                continue;

            var there = solids.Around(place, PushMetresMax);
            if (TryPush(there, place, up, out var free) && there.AllowsPush(place, free, up) &&
                Settle(there, free, up) is var settled && !solids.EntersClosedRoom(feet, settled, up))
                return settled;
        }

        return feet + up * end;
    }

    // Steps and pushes may have led higher than need be.
    private static DoubleVector Settle(in Solids solids, DoubleVector free, DoubleVector up)
    {
        var settled = free - up * Capsule.Lower(solids, free, up, PushMetresMax);
        return Capsule.Clearance(solids, settled, up) >= FreeMetres ? settled : free;
    }

    private static Contact Deepest(in Solids solids, DoubleVector feet, DoubleVector up)
    {
        var deepest = Capsule.Touch(solids, feet + up * PlayerSize.FootMetres, up);
        var middle = Capsule.Touch(solids, feet + up * Capsule.MiddleMetres, up);
        if (middle.Gap < deepest.Gap)
            deepest = middle;

        var head = Capsule.Touch(solids, feet + up * PlayerSize.HeadMetres, up);
        return head.Gap < deepest.Gap ? head : deepest;
    }
}
