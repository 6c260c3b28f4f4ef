using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game;

// A player's body, and what it holds in its hands.
public abstract partial class GameContext
{
    /// <summary>
    /// A player's eyes, and where they look. In an action, that is the pose of the input that carries it. A head that is tracked into
    /// something solid stops 0.1 m before it.
    /// </summary>
    public abstract GameRay Head { get; }

    /// <summary>In an action: the hand that performs it.</summary>
    public abstract Hand ActingHand { get; }

    /// <summary>Returns a player's hand, and where it points. A hand that is tracked into something solid stops 0.05 m before it.</summary>
    public abstract GameRay HandOf(Hand hand);

    /// <summary>
    /// Sets how fast a player walks, runs, swims and jumps from now on. Its client predicts that, so nothing is corrected. The
    /// jetpack keeps the factor that it has.
    /// </summary>
    /// <param name="speed">0 to 2, in steps of 0.01. The standard is 1.</param>
    /// <param name="jump">The same for the speed at which it leaves the ground.</param>
    public abstract void SetMovement(double speed, double jump);

    /// <summary>Like <see cref="SetMovement(double, double)"/>, and also sets the strength of the jetpack.</summary>
    /// <param name="speed">0 to 2, in steps of 0.01. The standard is 1.</param>
    /// <param name="jump">The same for the speed at which it leaves the ground.</param>
    /// <param name="jetpack">The same for thrust and top climbing speed. Below 0.62 it only slows a fall; at 0 it is off.</param>
    public abstract void SetMovement(double speed, double jump, double jetpack);

    /// <summary>Whether a player has unlocked a technology of the content.</summary>
    public abstract bool Knows(string technology);

    /// <summary>
    /// Unlocks a technology for a player, whatever it needs. The player gains the experience that it costs, so it is free. Returns false
    /// if the player knows it already.
    /// </summary>
    public abstract bool Teach(string technology);

    /// <summary>Returns the name of the type of the entity in a player's hand; null if the hand is empty.</summary>
    public abstract string? HeldType(Hand hand);

    /// <summary>Returns a component of the entity in a player's hand, to read or change. Throws if there is none.</summary>
    public ref TComponent GetHeld<TComponent>(Hand hand)
        where TComponent : unmanaged => ref MemoryMarshal.AsRef<TComponent>(OpenHeld(hand, Layout.Of<TComponent>(Layout.Roles.Component)));

    /// <summary>
    /// In an action: takes its <see cref="Target"/> into a hand. It refuses the action if the hand is full, or the type is not declared
    /// with <see cref="EntityType.CanBeHeld"/>. A held entity goes wherever its player goes, but runs no systems and gets no messages.
    /// The hand may reach the target where it is now, or where the player saw it.
    /// </summary>
    public abstract void Grab(Hand hand);

    /// <summary>Puts the entity in a hand back into the world, at a velocity in m/s. Refuses if there is none, or no room.</summary>
    public abstract void Release(Hand hand, Vector3 metresPerSecond);

    /// <summary>Creates an entity in a player's hand. Returns its id, which is none if the hand is full.</summary>
    public abstract EntityId SpawnHeld(string type, Hand hand);

    /// <summary>Removes the entity in a player's hand, if there is one. No handler of <see cref="GameBuilder.OnRemoved"/> runs.</summary>
    public abstract void DespawnHeld(Hand hand);

    private protected abstract Span<byte> OpenHeld(Hand hand, Layout component);
}
