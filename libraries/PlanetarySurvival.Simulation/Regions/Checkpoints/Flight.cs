using System.Numerics;

namespace PlanetarySurvival.Simulation.Regions;

/// <summary>What a player's row keeps of a body in the air, so that a logout cancels no fall. The default is a body at rest.</summary>
public readonly record struct Flight(Vector3 Velocity, ushort Fuel)
{
    public const int Size = 14;

    public static Flight Of(in PlayerBody body) =>
        (body.Flags & (BodyFlags.OnGround | BodyFlags.InWater)) == 0 ? new Flight(body.Velocity, body.Fuel) : default;

    public static Flight Read(ref WireReader reader) => new(reader.Vector3(), reader.UInt16());

    public void Write(ref WireWriter writer)
    {
        writer.Vector3(Velocity);
        writer.UInt16(Fuel);
    }
}
