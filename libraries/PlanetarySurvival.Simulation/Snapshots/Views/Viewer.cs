using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>From where a player looks, and to where.</summary>
/// <param name="Player">Who; its own avatar is not shown to it.</param>
/// <param name="Eyes">Between the eyes.</param>
/// <param name="Gaze">One metre to where the face points, along the world's axes.</param>
internal readonly record struct Viewer(PlayerId Player, GridPlace Eyes, Vector3 Gaze)
{
    public bool KnowsGame { get; init; }

    /// <summary>Whether its client reads the far tier.</summary>
    public bool HasFarTier { get; init; }

    /// <summary>Whether its client gets structures from a <see cref="StructureFeed"/>, so that they take no slots.</summary>
    public bool HasStructureFeed { get; init; }

    /// <summary>See <see cref="SimulationOptions.HalfRatePlayers"/>.</summary>
    public bool IsInCrowd { get; init; }

    /// <summary>Follows the head of a tracked player.</summary>
    public static Viewer Of(PlayerId player, WorldPosition feet, ushort yaw, in QuantisedPose pose)
    {
        // Single precision is enough to say what is in front.
        var up = Vector3.Normalize(new Vector3(feet.X, feet.Y, feet.Z));
        var axis = MathF.Abs(up.Z) > 0.99f ? Vector3.UnitX : Vector3.UnitZ;
        var north = Vector3.Normalize(axis - up * Vector3.Dot(axis, up));
        var east = Vector3.Cross(up, north);
        var (sine, cosine) = MathF.SinCos(yaw * (MathF.Tau / 65536));
        var (forward, right) = (north * cosine + east * sine, east * cosine - north * sine);

        var head = pose.Head.ToPose();
        var turn = new Quaternion(head.Rotation.X, head.Rotation.Y, head.Rotation.Z, head.Rotation.W);
        var look = Vector3.Transform(Vector3.UnitZ, turn);
        var eyes = GridPlace.Of(feet);
        var offset = (right * head.Position.X + up * head.Position.Y + forward * head.Position.Z) * GridPlace.StepsPerMetre;
        return new Viewer(
            player, new GridPlace(eyes.X + (int)offset.X, eyes.Y + (int)offset.Y, eyes.Z + (int)offset.Z),
            right * look.X + up * look.Y + forward * look.Z);
    }

    /// <summary>The square of the distance from the eyes to a place, in steps.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float SquareStepsTo(in GridPlace place)
    {
        var steps = Vector128.Create(place.X, place.Y, place.Z, 0) - Vector128.Create(Eyes.X, Eyes.Y, Eyes.Z, 0);
        var offset = Vector128.ConvertToSingle(steps);
        return Vector128.Sum(offset * offset);
    }

    /// <summary>Metres from the eyes to a place, along the world's axes.</summary>
    public Vector3 To(in GridPlace place) =>
        new Vector3(place.X - Eyes.X, place.Y - Eyes.Y, place.Z - Eyes.Z) / GridPlace.StepsPerMetre;
}
