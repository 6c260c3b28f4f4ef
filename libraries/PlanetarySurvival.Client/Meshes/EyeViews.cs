using System.Numerics;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>Counts the meshes and triangles that frustum culling leaves in an eye's view, for each direction of the head.</summary>
internal sealed class EyeViews
{
    private const int StepDegrees = 15;

    // A Quest 3 has 110 by 96 degrees. The rest covers the directions between the steps, and a tilted head.
    private const int FieldDegrees = 112;

    private readonly List<View> _views = [];

    public EyeViews(Vector3 up)
    {
        var side = Vector3.Normalize(Vector3.Cross(up, Math.Abs(up.X) < 0.9f ? Vector3.UnitX : Vector3.UnitZ));
        for (var yaw = 0; yaw < 360; yaw += StepDegrees)
        {
            var right = Turned(side, up, yaw);
            for (var pitch = -90; pitch <= 90; pitch += StepDegrees)
                _views.Add(new View(right, Turned(up, right, pitch)));
        }
    }

    /// <summary>Counts a mesh by its bounding box, relative to the eye. Returns the highest counts of the views that hold it.</summary>
    public (int Meshes, int Triangles) Add(Vector3 middle, Vector3 half, int triangles)
    {
        var most = (Meshes: 0, Triangles: 0);
        foreach (var view in _views)
        {
            if (!view.Holds(middle, half))
                continue;

            view.Meshes++;
            view.Triangles += triangles;
            most.Meshes = Math.Max(most.Meshes, view.Meshes);
            most.Triangles = Math.Max(most.Triangles, view.Triangles);
        }

        return most;
    }

    private static Vector3 Turned(Vector3 vector, Vector3 axis, int degrees) =>
        Vector3.Transform(vector, Quaternion.CreateFromAxisAngle(axis, float.DegreesToRadians(degrees)));

    private sealed class View(Vector3 right, Vector3 up)
    {
        private readonly Vector3 _ahead = Vector3.Cross(up, right) * MathF.Tan(float.DegreesToRadians(FieldDegrees / 2));

        public int Meshes { get; set; }

        public int Triangles { get; set; }

        public bool Holds(Vector3 middle, Vector3 half)
        {
            return Reaches(_ahead) && Reaches(_ahead + right) && Reaches(_ahead - right) && Reaches(_ahead + up) && Reaches(_ahead - up);

            bool Reaches(Vector3 inward) => Vector3.Dot(middle, inward) + Vector3.Dot(half, Vector3.Abs(inward)) >= 0;
        }
    }
}
