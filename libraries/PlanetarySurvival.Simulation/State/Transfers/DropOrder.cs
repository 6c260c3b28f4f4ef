using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// What an item drop crosses a face for, if it does not just roll: it goes into a player's hands, or into the ground. Only the commit says so. Whoever acts
/// next for its region does not know it: the item drop then has arrived already, or stays and lies there.
/// </summary>
/// <param name="Player">Who gets it, or fills with it; none if it rolls.</param>
/// <param name="Sequence">Of the input that asked for it.</param>
/// <param name="Size">Radius of the ball that it fills, in 1/16 m; 0 if the player gets it.</param>
/// <param name="Place">The middle of that ball.</param>
internal readonly record struct DropOrder(PlayerId Player, uint Sequence, byte Size, WorldPosition Place)
{
    /// <summary>Bytes on the wire.</summary>
    public const int Bytes = 37;

    /// <summary>The structure at <see cref="Place"/> that a conveyor delivers it to. The commit's extension carries it.</summary>
    public BodyId Structure { get; init; }

    /// <summary>The units dug for a player that earn no experience. They travel in <see cref="Place"/>, which such an order does not use.</summary>
    public uint UnearnedUnits
    {
        get => (uint)Place.X;
        init => Place = new WorldPosition(value, 0, 0);
    }

    public bool IsNone => this == default;

    /// <summary>Whether the target fills ground with it.</summary>
    public bool Fills => Size > 0;

    public void Write(ref WireWriter writer)
    {
        writer.UInt64(Player.Value);
        writer.UInt32(Sequence);
        writer.Byte(Size);
        writer.Int64(Place.X);
        writer.Int64(Place.Y);
        writer.Int64(Place.Z);
    }

    public static DropOrder Read(ref WireReader reader) =>
        new(new PlayerId(reader.UInt64()), reader.UInt32(), reader.Byte(), new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64()));
}
