using System.Numerics;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Tests.Meshes;

/// <summary>
/// The most meshes and triangles in one eye's view of 110 by 100 degrees. As in an engine, a mesh counts unless its bounding box lies
/// outside a plane of the frustum.
/// </summary>
internal readonly record struct EyeLoad(int DrawCalls, int Triangles)
{
    public static EyeLoad Max(EyeLoad a, EyeLoad b) => new(Math.Max(a.DrawCalls, b.DrawCalls), Math.Max(a.Triangles, b.Triangles));

    /// <summary>Over 2,000 poses of the head, turned in any way, and up to 10 m from the centre, where the terrain follows.</summary>
    public static EyeLoad Of(IEnumerable<TerrainMesh> meshes, WorldPosition centre)
    {
        var boxes = meshes.Select(mesh => Box.Of(mesh, centre)).ToList();
        var random = new Random(1);
        var most = default(EyeLoad);
        for (var i = 0; i < 2000; i++)
        {
            var right = Direction();
            var up = Vector3.Normalize(Vector3.Cross(right, Direction()));
            most = Max(most, Looking(boxes, eye: Direction() * 10 * random.NextSingle(), right, up));
        }

        return most;

        Vector3 Direction() =>
            Vector3.Normalize(new Vector3(random.NextSingle(), random.NextSingle(), random.NextSingle()) * 2 - Vector3.One);
    }

    private static EyeLoad Looking(List<Box> boxes, Vector3 eye, Vector3 right, Vector3 up)
    {
        var forward = Vector3.Cross(up, right);
        var wide = forward * MathF.Tan(float.DegreesToRadians(110 / 2));
        var high = forward * MathF.Tan(float.DegreesToRadians(100 / 2));
        Vector3[] inwards = [forward, wide + right, wide - right, high + up, high - up];
        var seen = boxes.FindAll(box => Array.TrueForAll(inwards, inward => box.Reaches(eye, inward)));
        return new EyeLoad(seen.Count, seen.Sum(box => box.Triangles));
    }

    private sealed record Box(Vector3 Middle, Vector3 Half, int Triangles)
    {
        public static Box Of(TerrainMesh mesh, WorldPosition centre)
        {
            var low = new Vector3(float.MaxValue);
            var high = new Vector3(float.MinValue);
            foreach (var vertex in mesh.Vertices.Span)
            {
                low = Vector3.Min(low, vertex.Metres * mesh.Scale);
                high = Vector3.Max(high, vertex.Metres * mesh.Scale);
            }

            return new Box(mesh.Origin.RelativeTo(centre) + (low + high) / 2, (high - low) / 2, mesh.Indices.Length / 3);
        }

        public bool Reaches(Vector3 eye, Vector3 inward) => Vector3.Dot(Middle - eye, inward) + Vector3.Dot(Half, Vector3.Abs(inward)) >= 0;
    }
}
