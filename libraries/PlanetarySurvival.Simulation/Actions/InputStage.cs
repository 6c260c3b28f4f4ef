using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Actions;

/// <summary>
/// Does what clients asked for: one input is one step of the player, in order, exactly once. How many a tick takes is the queue's answer
/// (<see cref="InputQueue"/>); that no client makes more of them than time passes, the budget's (<see cref="TimeBudget"/>).
/// </summary>
internal static class InputStage
{
    /// <summary>How far a player gets beyond its region while no neighbour takes it over: the wall, in metres beyond the hysteresis.</summary>
    private const float WallMetres = 4;

    /// <summary>Packets that acknowledge a snapshot older than half a second have waited in a queue, where more inputs are waiting behind them.</summary>
    private const uint RoundTripTicksMax = 45;

    public static void Step(OwnedRegion region, ServerWorld world, ActionStage actions)
    {
        foreach (var player in region.Players)
        {
            player.Time.Pass(world.Now);
            player.Conduct.Pass(world.Now);

            // A client ignores the answers of a server that has not welcomed it.
            if (player is { IsFrozen: false } and not { ArrivalUnconfirmed: true, Client.Welcomed: false } && !region.Paging.PagedOut.IsNear(player.Place))
                Step(player, region, world, actions);
        }
    }

    private static void Step(Player player, OwnedRegion region, ServerWorld world, ActionStage actions)
    {
        if (world.HeldPlayers.Contains(player.Id))
            return;

        using var visit = world.Trail.Enter(region.Id, player.Id);
        if (player.Stance.Take(player.Body, player.Yaw, world.Field, region.Origin, world.Tick) is { } refusal)
            world.Refuse(player, refusal);

        var without = player.Inputs.TicksWithout;
        player.Inputs.Serve(world.Now);
        var due = player.Inputs.Due();
        world.TicksWithoutInput += player.Inputs.TicksWithout - without;
        var isCaughtUp = player.Inputs.Waiting == 1 && world.Tick - player.Client?.Seen.Tick <= RoundTripTicksMax;
        if (!player.Time.TrySpend(due, isCaughtUp))
            world.Refuse(player, Refusal.InputTooSoon);
        for (; due > 0; due--)
            Apply(player, player.Inputs.Take(), region, world, actions);
    }

    private static void Apply(Player player, in PlayerInput input, OwnedRegion region, ServerWorld world, ActionStage actions)
    {
        var before = player.Body;
        PlayerStep.Apply(
            ref player.Body, ref player.Inventory, ref player.Progress, input, world.Field, region.Origin, world.Structures, world.Content, player.CountedBag);
        if (IsBeyond(player.Body.Position, region.Id.EdgeMetres, Math.Max(world.Options.TransferHysteresisMetres, player.LeewayMetres) + WallMetres))
        {
            player.Body = player.Body with { Position = before.Position, Velocity = Vector3.Zero };
            if (!player.WasStoppedAtBoundary)
                world.Output.Requests.Add(new TransferFailed(player.Id, region.Id));
            player.WasStoppedAtBoundary = true;
        }

        player.Yaw = input.Yaw;
        player.Changed = true;
        player.Unsaved = true;
        if (input.Action.Kind != PlayerActionKind.None)
            actions.Apply(player, input.Action);
    }

    private static bool IsBeyond(Vector3 position, float edge, float wall)
    {
        var far = edge + wall;
        return position.X < -wall || position.Y < -wall || position.Z < -wall || position.X > far || position.Y > far || position.Z > far;
    }
}
