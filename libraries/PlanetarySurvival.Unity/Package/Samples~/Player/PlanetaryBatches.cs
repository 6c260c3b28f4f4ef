using System;
using System.Collections.Generic;
using PlanetarySurvival.Engine;
using UnityEngine;
using Object = UnityEngine.Object;

/// <summary>Draws pieces and plants by instancing, with one mesh for each kind. A game would use its own models for those.</summary>
public sealed class PlanetaryBatches : IDisposable
{
    // The limit of Graphics.DrawMeshInstanced.
    private const int InstancesPerDrawMax = 1023;

    private readonly Dictionary<uint, (Mesh Mesh, Matrix4x4[][] Draws)> _batches = new Dictionary<uint, (Mesh, Matrix4x4[][])>();
    private readonly Dictionary<(SceneryKind, int), Mesh> _meshes = new Dictionary<(SceneryKind, int), Mesh>();
    private readonly PlanetaryClient _client;
    private readonly Material _plain;
    private readonly Material _allowed;
    private readonly Material _refused;
    private readonly Mesh _cube;

    public PlanetaryBatches(PlanetaryClient client)
    {
        var shader = Resources.Load<Shader>("PlanetaryShader");
        _client = client;
        _plain = new Material(shader) { enableInstancing = true };
        _allowed = new Material(shader) { color = Color.green };
        _refused = new Material(shader) { color = Color.red };

        var primitive = GameObject.CreatePrimitive(PrimitiveType.Cube);
        _cube = primitive.GetComponent<MeshFilter>().sharedMesh;
        Object.Destroy(primitive);
    }

    public void Handle(in ClientEvent e)
    {
        if (e.Kind == EventKind.BatchChanged)
            _batches[e.Number] = Read(e.Number);
        if (e.Kind == EventKind.BatchRemoved)
            _batches.Remove(e.Number);
    }

    /// <summary>Follows a move of the client's origin.</summary>
    public void Shift(Vector3 shift)
    {
        var move = Matrix4x4.Translate(shift);
        foreach (var batch in _batches.Values)
        {
            foreach (var draw in batch.Draws)
            {
                for (var i = 0; i < draw.Length; i++)
                    draw[i] = move * draw[i];
            }
        }
    }

    public void Draw()
    {
        foreach (var batch in _batches.Values)
        {
            foreach (var draw in batch.Draws)
                Graphics.DrawMeshInstanced(batch.Mesh, 0, _plain, draw);
        }
    }

    public void DrawPreview(in Site site) => Graphics.DrawMesh(
        MeshOf(SceneryKind.Piece, site.Action.Number), site.Foot.ToMatrix(), site.Refusal == Refusal.None ? _allowed : _refused, 0);

    public void Dispose()
    {
        foreach (var mesh in _meshes.Values)
            Object.Destroy(mesh);
        Object.Destroy(_plain);
        Object.Destroy(_allowed);
        Object.Destroy(_refused);
    }

    private (Mesh, Matrix4x4[][]) Read(uint number)
    {
        var instances = _client.GetBatch(number, out var batch);
        var origin = Matrix4x4.Translate(batch.Position.ToUnity());
        var draws = new Matrix4x4[(instances.Length + InstancesPerDrawMax - 1) / InstancesPerDrawMax][];
        for (var i = 0; i < instances.Length; i++)
        {
            draws[i / InstancesPerDrawMax] ??= new Matrix4x4[Math.Min(InstancesPerDrawMax, instances.Length - i)];
            draws[i / InstancesPerDrawMax][i % InstancesPerDrawMax] = origin * instances[i].Foot.ToMatrix();
        }

        return (MeshOf(batch.Kind, batch.Number), draws);
    }

    private Mesh MeshOf(SceneryKind kind, int number)
    {
        if (_meshes.TryGetValue((kind, number), out var mesh))
            return mesh;

        var parts = new List<CombineInstance>();
        var colours = new List<Color32>();
        foreach (var box in _client.GetBoxes(kind, number))
        {
            var size = Matrix4x4.Scale(2 * box.HalfExtents.ToUnity());
            parts.Add(new CombineInstance { mesh = _cube, transform = box.Centre.ToMatrix() * size });
            for (var i = 0; i < _cube.vertexCount; i++)
                colours.Add(new Color32((byte)(box.Colour >> 16), (byte)(box.Colour >> 8), (byte)box.Colour, 255));
        }

        mesh = new Mesh();
        mesh.CombineMeshes(parts.ToArray());
        mesh.SetColors(colours);
        return _meshes[(kind, number)] = mesh;
    }
}
