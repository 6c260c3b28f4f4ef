using System.Numerics;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>
/// Does what clients asked for: one input is one step of the player, in order, exactly once. How many a tick takes is the queue's answer
/// (<see cref="InputQueue"/>); that no client makes more of them than time passes, the budget's (<see cref="TimeBudget"/>).
/// </summary>
internal sealed class InputStage(
    TickContext context, TerrainLedger terrain, SolidStructures solids, PlayerRoster players, ActionStage actions, GameStage game)
{
    /// <summary>How far a player gets beyond its region while no neighbour takes it over: the wall, in metres beyond the hysteresis.</summary>
    private const float WallMetres = 4;

    /// <summary>A client predicts so many inputs ahead. A body that is further behind moves without them, so that nobody hovers.</summary>
    private const int HoverTicksMax = ProtocolLimits.InputsOutstandingMax;

    private const float LandingSpeedMin = 1;

    public void Step(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            player.Time.Pass(context.Now);
            player.Conduct.Pass(context.Now);

            // A client ignores the answers of a server that has not welcomed it.
            if (player is { IsFrozen: false } and not { ArrivalUnconfirmed: true, Client.Welcomed: false } && !region.Paging.PagedOut.IsNear(player.Place))
                Step(player, region);
        }
    }

    private void Step(Player player, OwnedRegion region)
    {
        if (players.IsHeld(player.Id) || player.Entrance != Entrance.Checked || player.Crossing.Landing is not null)
            return;

        using var visit = context.Trail.Enter(region.Id, player.Id);
        var without = player.Inputs.TicksWithout;
        player.Inputs.Serve(context.Now);
        var due = player.Inputs.Due();
        players.CountTicksWithoutInput(player.Inputs.TicksWithout - without);
        if (player.Client is { Welcomed: true } client &&
            client.Backlog.Step(player.Inputs, client.Path.IsInTouch, context.Tick, context.Now) is { } backlog)
            player.Time.LimitTo(backlog);
        if (!player.Time.TrySpend(ref due))
            players.Refuse(player, Refusal.InputTooSoon);
        var attendance = player.Attendance;
        attendance.TicksBehind = player.PausedTick is null ? Math.Min(attendance.TicksBehind + 1, HoverTicksMax) : 0;
        if (due == 0 && (player.Client is null ? player.ExposedUntilTick is not null : IsOverdue(player)))
            Drift(player, region);
        if (due == 0)
            TakePose(player, region);
        for (; due > 0; due--)
            Apply(player, player.Inputs.Take(), region, isShown: due == 1);
    }

    // A client cannot put off a knockback by withholding its inputs.
    private static bool IsOverdue(Player player) => player.Attendance.TicksBehind is > Mobility.GraceInputs and var ticks &&
        (ticks == HoverTicksMax || player.Attendance.IsKnockedBack || Mobility.In(player.Game.Components).IsPushed);

    /// <summary>Applies the push that is due before a step, if any.</summary>
    private static void Push(Player player, int generation, OwnedRegion region)
    {
        if (!Mobility.IsExtendedIn(player.Game.Components))
            return;

        // Without a client that shows the game, there is no prediction to wait for. Inputs can come before the hello.
        var isPredicted = player.Client is { } client && (client.KnowsGame || generation != 0);
        var ticksBehind = isPredicted ? player.Attendance.TicksBehind : HoverTicksMax;
        var before = Mobility.In(player.Game.Components);
        var after = before.After(generation, player.Inputs.Applied, ticksBehind, out var push);
        if (before.IsPushed)
            player.Attendance.NotePush();
        if (after != before)
            player.Game.Update(after);
        BodyMovement.Push(ref player.Body, push, region.Origin);
    }

    private void TakePose(Player player, OwnedRegion region)
    {
        var inputs = player.Inputs;
        if (player.Stance.Take(inputs.Pose, inputs.Applied, player.Body, player.Yaw, terrain.Field, region.Origin, context.Tick) is { } refusal)
            players.Refuse(player, refusal);
    }

    private void Apply(Player player, in PlayerInput input, OwnedRegion region, bool isShown)
    {
        var generation = Mobility.GenerationOf(input);
        var factors = Mobility.In(player.Game.Components).For(generation, player.Inputs.Applied);
        Push(player, generation, region);
        var before = player.Body;
        PlayerStep.Apply(
            ref player.Body, ref player.Inventory, ref player.Progress, input, terrain.Field, region.Origin, solids, context.Content,
            player.Game.Bag, factors, player.IgnoresPlants);
        player.Yaw = input.Yaw;
        if (isShown || input.Action.Kind != PlayerActionKind.None)
            TakePose(player, region);
        player.NoteInput(Mobility.WithGeneration(input, 0));
        Moved(player, before, region);
        if (input.Action.Kind != PlayerActionKind.None)
            actions.Apply(player, input.Action);
    }

    // One that stands is left exactly as it is, so its client's prediction still holds when the inputs come after all.
    private void Drift(Player player, OwnedRegion region)
    {
        Push(player, generation: 0, region);
        var before = player.Body;
        BodyMovement.Move(ref player.Body, default, terrain.Field, solids, region.Origin, ignoresPlants: player.IgnoresPlants);
        if ((before.Flags & player.Body.Flags & BodyFlags.OnGround) != 0 && !player.Attendance.IsKnockedBack)
            player.Body = before;
        else
            Moved(player, before, region);
    }

    private void Moved(Player player, in PlayerBody before, OwnedRegion region)
    {
        var leewayMetres = Math.Max(SimulationOptions.TransferHysteresisMetres, player.Crossing.LeewayMetres);
        if (player.Crossing.IsBeyond(leewayMetres + WallMetres))
        {
            player.Body = player.Body with { Position = before.Position, Velocity = Vector3.Zero };
            if (!player.Crossing.WasStoppedAtBoundary)
                context.Output.Requests.Add(new TransferFailed(player.Id, region.Id));
            player.Crossing.WasStoppedAtBoundary = true;
        }

        player.Attendance.NoteStep(player.Body.Flags);
        player.Changed = true;
        player.Unsaved = true;
        if ((player.Body.Flags & ~before.Flags & BodyFlags.OnGround) != 0 &&
            -Vector3.Dot(before.Velocity, Vector3.Normalize(player.Place.RelativeTo(default))) is >= LandingSpeedMin and var speed)
            game.Raise(player, new Trigger { Event = PlayerEvent.Landed, LandingSpeed = speed });
    }
}
