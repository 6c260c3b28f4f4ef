using Godot;
using PlanetarySurvival.Client;

/// <summary>The cap of the sea's sphere around the player. A whole sphere of flat triangles would be metres off there.</summary>
public partial class Sea : MeshInstance3D
{
    private const float Metres = 2500;
    private const int Rings = 32;
    private const int Sectors = 64;

    public void Draw(GameClient client)
    {
        if (client.Planet is not { HasSea: true } planet)
            return;

        // From the feet, because the planet's centre is too far away for floats.
        var feet = client.Position.RelativeTo(client.Origin).ToGodot();
        var depth = (float)(planet.WaterMetres - client.Position.MetresFromCentre);
        var upright = client.Me.Body.ToGodot().Basis;
        Mesh ??= Build((float)planet.WaterMetres);
        GlobalTransform = new Transform3D(upright, feet + depth * upright.Y);
    }

    private static ArrayMesh Build(float radius)
    {
        var surface = new SurfaceTool();
        surface.Begin(Mesh.PrimitiveType.Triangles);
        for (var i = 0; i < (Rings + 1) * Sectors; i++)
        {
            var part = (float)(i / Sectors) / Rings;
            var tilted = Vector3.Up.Rotated(Vector3.Right, part * part * Metres / radius);
            var normal = tilted.Rotated(Vector3.Up, Mathf.Tau * (i % Sectors) / Sectors);
            surface.SetNormal(normal);
            surface.AddVertex(radius * (normal - Vector3.Up));

            var beside = i - i % Sectors + (i + 1) % Sectors;
            if (i >= Sectors)
                Array.ForEach([i - Sectors, beside, i, i - Sectors, beside - Sectors, beside], surface.AddIndex);
        }

        return surface.Commit();
    }
}
