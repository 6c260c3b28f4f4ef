using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples;

[Component(6, Seen.Nearby)]
public record struct Door(DoorState State);

/// <summary>The player wants the door that is the action's target in another state.</summary>
[Action(3)]
public record struct UseDoor(DoorState State);

/// <summary>The same wish at the door, which may be on another server, and whether that player has the key.</summary>
[Message(2, MayExpire = true)]
public record struct TurnDoor(DoorState State, bool HasKey);

public enum DoorState : byte
{
    Closed,
    Open,
    Locked,
}

/// <summary>Anybody opens and closes a door. Its builder and the builder's friends have the key, which locks and unlocks it.</summary>
public static class Doors
{
    public static void Define(GameBuilder game)
    {
        game.Structure("door").With<Door>();
        game.OnAction<UseDoor>(Use);
        game.OnMessage<TurnDoor, Door>(Turn);
    }

    private static void Use(GameContext c, UseDoor use)
    {
        if (c.Read<Door>(c.Target) is not { } door)
            c.Refuse(ActionRefusal.Impossible);
        else if (!NeedsKey(door, use.State))
            c.Send(c.Target, new TurnDoor(use.State, HasKey: false));
        else if (c.HasAccess(c.Target))
            c.Send(c.Target, new TurnDoor(use.State, HasKey: true));
        else
            c.Refuse(ActionRefusal.NotOwner);
    }

    // The door checks again: somebody may have locked it while the message was on its way.
    private static void Turn(GameContext c, TurnDoor turn, ref Door door)
    {
        if (NeedsKey(door, turn.State) && !turn.HasKey)
            return;

        door.State = turn.State;
        c.IsSolid = turn.State != DoorState.Open;
    }

    private static bool NeedsKey(Door door, DoorState wanted) => door.State == DoorState.Locked || wanted == DoorState.Locked;
}
