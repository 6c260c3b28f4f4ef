using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;

namespace PlanetarySurvival.Play;

/// <summary>The client's half of <see cref="Survival"/>: the components that the page shows, and the game's actions.</summary>
internal static class Survivor
{
    public static GameDefinition Definition { get; } = GameDefinition.Of<Survival>();

    /// <summary>Null in a world that does not run the game.</summary>
    public static object? Vitals(GameClient client) => !client.IsGameActive ? null : new
    {
        Health = client.Own<Health>().Left,
        Oxygen = client.Own<Breath>().SecondsLeft,
        OxygenMax = Breath.Seconds,
        Deaths = client.Own<Deaths>(),
    };

    public static int? HealthOf(GameClient client, EntityId entity) => client.Read<Health>(entity)?.Left;

    public static DoorState? DoorOf(GameClient client, EntityId entity) => client.Read<Door>(entity)?.State;

    /// <exception cref="ArgumentException">The action is unknown, or has no target. The message is for the player.</exception>
    public static uint Do(GameClient client, string action, Aim? aim)
    {
        var target = aim?.Body?.Id ?? default;
        return (action, DoorOf(client, target)) switch
        {
            ("Heal", _) => client.Perform(new Heal()),
            ("Attack", _) => client.Perform(new Attack(), target),
            ("Door", { } state) => client.Perform(new UseDoor(state == DoorState.Open ? DoorState.Closed : DoorState.Open), target),
            ("Lock", { } state) => client.Perform(new UseDoor(state == DoorState.Locked ? DoorState.Closed : DoorState.Locked), target),
            _ => throw new ArgumentException("The game's actions are Heal, Attack, and while you aim at a door, Door and Lock."),
        };
    }
}
