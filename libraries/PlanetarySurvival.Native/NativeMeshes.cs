using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>Numbers the terrain's meshes, and keeps each until the host has taken the event of its removal.</summary>
internal sealed class NativeMeshes(EventQueue events, HostAxes axes, bool isCounterclockwise)
{
    private readonly Dictionary<TerrainMesh, uint> _numbers = [];
    private readonly Dictionary<uint, TerrainMesh> _told = [];
    private uint _lastNumber;

    public void Add(TerrainMesh mesh) =>
        events.Add(new(new() { Kind = EventKind.MeshAdded, Number = _numbers[mesh] = ++_lastNumber }, Subject: mesh));

    public void Remove(TerrainMesh mesh)
    {
        _numbers.Remove(mesh, out var number);
        events.Add(new(new() { Kind = EventKind.MeshRemoved, Number = number }));
    }

    /// <summary>The origin is the present one, which may have moved since the mesh was added.</summary>
    public MeshHeader TellAdded(uint number, TerrainMesh mesh, WorldPosition origin)
    {
        _told.Add(number, mesh);
        return new MeshHeader
        {
            Position = axes.Position(mesh.Origin.RelativeTo(origin)),
            Level = mesh.Level,
            VertexCount = (uint)mesh.Vertices.Length,
            IndexCount = (uint)mesh.Indices.Length,
        };
    }

    public void TellRemoved(uint number) => _told.Remove(number);

    public Status Copy(uint number, Span<Vertex> vertices, Span<int> indices)
    {
        if (!_told.TryGetValue(number, out var mesh))
            return LastError.Set(Status.StaleHandle, $"The mesh {number} is removed, or was never added.");
        if (vertices.Length < mesh.Vertices.Length)
            return LastError.ShortBuffer((uint)vertices.Length, mesh.Vertices.Length);
        if (indices.Length < mesh.Indices.Length)
            return LastError.ShortBuffer((uint)indices.Length, mesh.Indices.Length);

        var next = 0;
        foreach (ref readonly var vertex in mesh.Vertices.Span)
        {
            vertices[next++] = new Vertex
            {
                Position = axes.Position(vertex.Metres * mesh.Scale),
                Normal = axes.Direction(vertex.Normal),
                Material = (int)vertex.Material,
            };
        }

        // Other axes show the same scene, so they do not change the winding.
        mesh.Indices.Span.CopyTo(indices);
        if (isCounterclockwise)
            indices[..mesh.Indices.Length].Reverse();
        return Status.Ok;
    }
}
