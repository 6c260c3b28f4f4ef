using System;
using System.Collections.Generic;
using PlanetarySurvival.Engine;
using UnityEngine;
using UnityEngine.Rendering;
using Object = UnityEngine.Object;

/// <summary>Draws the terrain, the sea and the other players.</summary>
public sealed class PlanetaryScenery : IDisposable
{
    private const float SeaMetres = 2500;
    private const int SeaRings = 32;
    private const int SeaSectors = 64;

    private readonly Dictionary<uint, MeshFilter> _terrain = new Dictionary<uint, MeshFilter>();
    private readonly PlanetaryClient _client;
    private readonly Material _plain;
    private readonly Material _water;
    private readonly Material _ground;
    private readonly Mesh _capsule;
    private readonly Mesh _figure;
    private Mesh _sea;

    public PlanetaryScenery(PlanetaryClient client, Material ground, Mesh figure)
    {
        var shader = Resources.Load<Shader>("PlanetaryShader");
        _client = client;
        _plain = new Material(shader) { enableInstancing = true };
        _water = new Material(shader) { color = new Color(0.1f, 0.35f, 0.6f) };
        _water.SetFloat("_Cull", (float)CullMode.Off);
        _ground = ground ? ground : _plain;

        var primitive = GameObject.CreatePrimitive(PrimitiveType.Capsule);
        _capsule = primitive.GetComponent<MeshFilter>().sharedMesh;
        Object.Destroy(primitive);
        _figure = figure;
    }

    public void Handle(in ClientEvent e)
    {
        if (e.Kind == EventKind.MeshAdded)
            _terrain.Add(e.Number, Build(e.Number, e.Mesh));
        if (e.Kind == EventKind.MeshRemoved && _terrain.Remove(e.Number, out var removed))
            Remove(removed);
    }

    /// <summary>Follows a move of the client's origin.</summary>
    public void Shift(Vector3 shift)
    {
        foreach (var filter in _terrain.Values)
            filter.transform.position += shift;
    }

    public void Draw()
    {
        var sea = _client.Sea;
        if (!_sea && sea.Radius > 0)
            _sea = BuildSea(sea.Radius);
        if (sea.Radius > 0)
            Graphics.DrawMesh(_sea, sea.Surface.ToMatrix(), _water, 0);
        DrawPlayers(_client.GetOthers());
        DrawPlayers(_client.GetCrowd());
    }

    /// <summary>Draws a capsule, which is 2 m high and 1 m wide before the transform.</summary>
    public void DrawCapsule(Matrix4x4 transform) => Graphics.DrawMesh(_capsule, transform, _plain, 0);

    public void Dispose()
    {
        foreach (var filter in _terrain.Values)
            Remove(filter);
        _terrain.Clear();
        Object.Destroy(_sea);
        Object.Destroy(_water);
        Object.Destroy(_plain);
    }

    private void DrawPlayers(ReadOnlySpan<PlayerAvatar> players)
    {
        var standing = Matrix4x4.TRS(0.85f * Vector3.up, Quaternion.identity, new Vector3(0.5f, 0.85f, 0.5f));
        foreach (var player in players)
        {
            if (_figure)
                Graphics.DrawMesh(_figure, player.Body.ToMatrix(), _ground, 0);
            else
                DrawCapsule(player.Body.ToMatrix() * standing);
        }
    }

    private MeshFilter Build(uint number, MeshHeader header)
    {
        var vertices = new Vertex[header.VertexCount];
        var indices = new int[header.IndexCount];
        _client.GetMesh(number, vertices, indices);
        var mesh = new Mesh { indexFormat = IndexFormat.UInt32 };
        mesh.SetVertices(Array.ConvertAll(vertices, vertex => vertex.Position.ToUnity()));
        mesh.SetNormals(Array.ConvertAll(vertices, vertex => vertex.Normal.ToUnity()));
        var colours = new Color32[16];
        for (var i = 0; i < colours.Length; i++)
        {
            var rgb = _client.TryGetMaterial(i, out var material) ? material.Colour : 0x808080;
            colours[i] = new Color32((byte)(rgb >> 16), (byte)(rgb >> 8), (byte)rgb, 255);
        }

        mesh.SetColors(Array.ConvertAll(vertices, vertex => colours[vertex.Material]));
        mesh.SetTriangles(indices, 0);

        var filter = new GameObject("Terrain").AddComponent<MeshFilter>();
        filter.sharedMesh = mesh;
        filter.transform.position = header.Position.ToUnity();
        filter.gameObject.AddComponent<MeshRenderer>().sharedMaterial = _ground;
        return filter;
    }

    // The cap of the sea's sphere around its point at the player. A whole sphere of flat triangles would be metres off there.
    private static Mesh BuildSea(float radius)
    {
        var positions = new List<Vector3>();
        var normals = new List<Vector3>();
        var indices = new List<int>();
        for (var i = 0; i < (SeaRings + 1) * SeaSectors; i++)
        {
            var part = (float)(i / SeaSectors) / SeaRings;
            var degrees = Mathf.Rad2Deg * part * part * SeaMetres / radius;
            var normal = Quaternion.Euler(degrees, 360f * (i % SeaSectors) / SeaSectors, 0) * Vector3.up;
            positions.Add(radius * (normal - Vector3.up));
            normals.Add(normal);

            var beside = i - i % SeaSectors + (i + 1) % SeaSectors;
            if (i >= SeaSectors)
                indices.AddRange(new[] { i - SeaSectors, i, beside, i - SeaSectors, beside, beside - SeaSectors });
        }

        var mesh = new Mesh();
        mesh.SetVertices(positions);
        mesh.SetNormals(normals);
        mesh.SetTriangles(indices, 0);
        return mesh;
    }

    private static void Remove(MeshFilter filter)
    {
        // The end of the scene may have destroyed it.
        if (!filter)
            return;

        Object.Destroy(filter.sharedMesh);
        Object.Destroy(filter.gameObject);
    }
}
