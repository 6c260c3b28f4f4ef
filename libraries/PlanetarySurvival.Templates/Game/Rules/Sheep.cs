using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace Rules;

/// <summary>The wool on a sheep, and all that it has ever grown. Players nearby are sent it.</summary>
[Component(1, Seen.Nearby)]
public record struct Fleece(uint Wool, uint Grown);

/// <summary>All the wool that a player has shorn.</summary>
[Component(2, Seen.BySelf)]
public record struct Shepherd(uint WoolShorn);

/// <summary>The player shears the sheep that is the action's target.</summary>
[Action(1)]
public record struct Shear;

/// <summary>From the player to the sheep, which may be on another server.</summary>
[Message(1, MayExpire = true)]
public record struct AskForWool;

/// <summary>The sheep's answer.</summary>
[Message(2)]
public record struct Wool(uint Units);

/// <summary>A sheep joins each player who has none, follows it, and grows wool.</summary>
public static class Sheep
{
    public const uint WoolMax = 5;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Shepherd>();
        game.Walker(1, "sheep").With<Fleece>();

        game.Every<Shepherd>(ticks: 90, CallSheep);
        game.Every<Fleece>(ticks: 9, Follow);
        game.Every<Fleece>(ticks: 90, Grow);

        game.OnAction<Shear>(AskSheep);
        game.OnMessage<AskForWool, Fleece>(GiveWool);
        game.OnMessage<Wool, Shepherd>(TakeWool);

        // If the player has left meanwhile, the wool falls to the ground.
        game.OnUndelivered<Wool>((c, wool) => c.Give("wool", wool.Units));
    }

    private static void CallSheep(GameContext c, ref Shepherd _)
    {
        if (c.Near<Fleece>(metres: 60).IsEmpty && c.GroundAround(metres: 8) is { } place)
            c.Spawn("sheep", place);
    }

    private static void Follow(GameContext c, ref Fleece _)
    {
        if (c.NearestPlayer(metres: 60) is { Metres: > 2 } player)
            c.WalkTowards(player.Place, metresPerSecond: 5);
        else
            c.Stop();
    }

    private static void Grow(GameContext c, ref Fleece fleece)
    {
        if (fleece.Wool < WoolMax)
            fleece = new Fleece(fleece.Wool + 1, fleece.Grown + 1);
    }

    private static void AskSheep(GameContext c, Shear _)
    {
        if (c.Read<Fleece>(c.Target) is null)
            c.Refuse(ActionRefusal.Impossible);
        else
            c.Send(c.Target, new AskForWool());
    }

    private static void GiveWool(GameContext c, AskForWool _, ref Fleece fleece)
    {
        c.Send(c.Sender, new Wool(fleece.Wool));
        fleece.Wool = 0;
    }

    private static void TakeWool(GameContext c, Wool wool, ref Shepherd shepherd)
    {
        c.Give("wool", wool.Units);
        shepherd.WoolShorn += wool.Units;
    }
}
