using Godot;
using PlanetarySurvival.Client;
using PlanetarySurvival.World.Content;

/// <summary>Mirrors the SDK's terrain meshes as child nodes.</summary>
public partial class Terrain : Node3D
{
    [Export] public Material Ground = null!;

    private readonly Dictionary<TerrainMesh, MeshInstance3D> _nodes = [];
    private TerrainMeshes _meshes = null!;

    public void Follow(GameClient client)
    {
        _meshes = OS.HasFeature("mobile") ? TerrainMeshes.ForStandaloneHeadset(client) : new TerrainMeshes(client);
        _meshes.Added += mesh => AddChild(_nodes[mesh] = new MeshInstance3D
        {
            Mesh = Convert(mesh, client.Content),
            MaterialOverride = Ground,
            Position = mesh.Origin.RelativeTo(client.Origin).ToGodot(),
        });
        _meshes.Removed += mesh =>
        {
            _nodes[mesh].QueueFree();
            _nodes.Remove(mesh);
        };
    }

    public void Draw() => _meshes.Update();

    public override void _ExitTree() => _meshes.Dispose();

    // Flipping z also gives the triangles Godot's winding.
    private static ArrayMesh Convert(TerrainMesh mesh, GameContent content)
    {
        var vertices = mesh.Vertices.ToArray();
        var arrays = new Godot.Collections.Array();
        arrays.Resize((int)Mesh.ArrayType.Max);
        arrays[(int)Mesh.ArrayType.Vertex] = Array.ConvertAll(vertices, vertex => (vertex.Metres * mesh.Scale).ToGodot());
        arrays[(int)Mesh.ArrayType.Normal] = Array.ConvertAll(vertices, vertex => vertex.Normal.ToGodot().Normalized());
        arrays[(int)Mesh.ArrayType.Color] =
            Array.ConvertAll(vertices, vertex => new Color((content.Find(vertex.Material)?.Colour ?? 0x808080) << 8 | 0xFF));
        arrays[(int)Mesh.ArrayType.Index] = mesh.Indices.ToArray();

        var converted = new ArrayMesh();
        converted.AddSurfaceFromArrays(Mesh.PrimitiveType.Triangles, arrays);
        return converted;
    }
}
