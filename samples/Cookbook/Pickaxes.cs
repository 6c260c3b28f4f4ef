using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>Each pickaxe has its own wear, whoever holds it and wherever it lies.</summary>
[Component(15, Seen.Nearby)]
public record struct Wear(uint Digs);

[Component(16, Seen.BySelf)]
public record struct Miner(uint PickaxesWornOut);

/// <summary>The player makes a pickaxe in the acting hand.</summary>
[Action(10)]
public record struct Forge;

/// <summary>Each dig with a pickaxe turns up a gem, and wears the pickaxe down.</summary>
public static class Pickaxes
{
    public const string Type = "pickaxe";
    public const uint DigsMax = 5;

    public static void Define(GameBuilder game)
    {
        game.Players.With<Miner>();
        game.Rigid(6, Type, BodyShape.Box(0.2f, 0.4f, 0.05f), kilograms: 2).With<Wear>().CanBeHeld().ExpiresAfter(TimeSpan.FromDays(1));
        game.OnAction<Forge>(Make);
        game.AfterAction(Mine);
    }

    private static void Make(GameContext c, Forge _)
    {
        if (!c.Take("stone", 16))
            c.Refuse(ActionRefusal.NotCarried);
        else if (c.SpawnHeld(Type, c.ActingHand).IsNone)
            c.Refuse(ActionRefusal.Full);
    }

    private static void Mine(GameContext c, BuiltInAction action)
    {
        if (action.Kind != PlayerActionKind.Dig || c.HeldType(action.Hand) != Type)
            return;

        c.Give("gem", 1);
        if (++c.GetHeld<Wear>(action.Hand).Digs < DigsMax)
            return;

        c.DespawnHeld(action.Hand);
        c.Get<Miner>().PickaxesWornOut++;
    }
}
