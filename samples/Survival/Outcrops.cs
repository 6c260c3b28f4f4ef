using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples;

[Component(7, Seen.Nearby)]
public record struct Outcrop(Material Ore, bool IsSpent);

/// <summary>The player breaks the ore out of the outcrop that is the action's target.</summary>
[Action(4)]
public record struct Quarry;

[Message(3, MayExpire = true)]
public record struct Crack;

[Message(4, MayExpire = true)]
public record struct Regrow;

[Message(5, MayExpire = true)]
public record struct Haul(Material Ore);

/// <summary>Ore lies in the open in one cell of four, and at each spawn point. It grows back.</summary>
public static class Outcrops
{
    public const string Type = "outcrop";
    public const uint Units = 64;
    public const long RegrowsMilliseconds = 10 * 60_000;

    private const float RadiusMetres = 0.5f;

    public static void Define(GameBuilder game)
    {
        game.Static(2, Type, BodyShape.Sphere(RadiusMetres)).With<Outcrop>();
        game.OnFirstVisit(1, Place);
        game.OnAction<Quarry>(Strike);
        game.OnMessage<Crack, Outcrop>(Yield);
        game.OnMessage<Haul, Health>((c, haul, ref _) => c.Give(haul.Ore, Units));
        game.OnMessage<Regrow, Outcrop>((_, _, ref outcrop) => outcrop.IsSpent = false);
    }

    private static void Place(GameContext c, Cell cell)
    {
        ReadOnlySpan<Material> ores = [Material.Iron, Material.Copper, Material.Coal];
        for (var left = cell.HasSpawnPoint ? 3 : c.Random(4) / 3; left > 0; left--)
        {
            if (c.GroundAt(cell.At(c.Random(100) / 100.0, c.Random(100) / 100.0)) is { WaterDepthMetres: 0 } ground)
                c.Spawn(Type, WorldPosition.From(ground.Place, c.Up * RadiusMetres / 2), new Outcrop(ores[c.Random(3)], IsSpent: false));
        }
    }

    private static void Strike(GameContext c, Quarry _)
    {
        if (c.Read<Outcrop>(c.Target) is not { } outcrop)
            c.Refuse(ActionRefusal.Impossible);
        else if (outcrop.IsSpent)
            c.Refuse(ActionRefusal.Nothing);
        else
            c.Send(c.Target, new Crack());
    }

    // Two players may strike at once, on different servers. The outcrop decides.
    private static void Yield(GameContext c, Crack _, ref Outcrop outcrop)
    {
        if (outcrop.IsSpent)
            return;

        outcrop.IsSpent = true;
        c.Post(c.SenderAddress, new Haul(outcrop.Ore));
        c.Post(c.Self, new Regrow(), at: c.Now + RegrowsMilliseconds);
    }
}
