using System;
using System.Collections;
using System.Collections.Generic;
using System.Text;
using PlanetarySurvival.Engine;
using UnityEngine;
using UnityEngine.Networking;
using UnityEngine.Rendering;

/// <summary>For the camera. It logs in, draws the terrain and other players, walks with the arrow keys, and digs on a click.</summary>
public sealed class PlanetaryPlayer : MonoBehaviour
{
    public string Gateway = "http://127.0.0.1:8080";
    public string PlayerName = "ada";
    public string Password = "a long password";
    [Tooltip("NAME.manifest.json from 'ops game export'")] public TextAsset Manifest;
    [Tooltip("Any lit material")] public Material Ground;
    [Tooltip("Drawn for each other player, such as Unity's capsule")] public Mesh Figure;

    private readonly Dictionary<uint, MeshFilter> _terrain = new Dictionary<uint, MeshFilter>();
    private PlanetaryClient _client;
    private uint _creation, _login;

    // Not in Start: OnEnable runs again after a domain reload.
    private void OnEnable()
    {
        _client = new PlanetaryClient(Gateway, Manifest ? Manifest.text : null, Option.HostHttp);
        _creation = _client.CreateAccount(PlayerName, Password);
    }

    private void OnDisable()
    {
        StopAllCoroutines();
        _client?.Dispose();
        foreach (var filter in _terrain.Values)
            Remove(filter);
        _terrain.Clear();
    }

    private void Update()
    {
        transform.Rotate(0, 90 * Input.GetAxis("Horizontal") * Time.deltaTime, 0);
        _client.Update(new Controls { Forward = Input.GetAxis("Vertical"), Look = From(transform.forward) });
        while (_client.NextEvent(out var next))
            Handle(next);

        var player = _client.Player;
        if (player.State != State.Playing)
            return;

        transform.SetPositionAndRotation(To(player.Avatar.Poses.Head.Position), To(player.Avatar.Body.Rotation));
        foreach (var other in _client.GetOthers())
            Graphics.DrawMesh(Figure, To(other.Body.Position), To(other.Body.Rotation), Ground, 0);

        // Unity batches these if the material has GPU instancing enabled.
        foreach (var other in _client.GetCrowd())
            Graphics.DrawMesh(Figure, To(other.Body.Position), To(other.Body.Rotation), Ground, 0);

        var ray = new TerrainRay { From = From(transform.position), Direction = From(transform.forward - transform.up), Length = 5 };
        if (Input.GetMouseButtonDown(0) && _client.Raycast(ray, out var hit))
            _client.Act(new BuiltInAction { Kind = ActKind.Dig, Place = hit.Position, Radius = 1 });
    }

    private void Handle(in ClientEvent e)
    {
        switch (e.Kind)
        {
            case EventKind.Http:
                StartCoroutine(Perform(e.Number, $"{e.Http.Method}", $"{e.Http.Url}", $"{e.Http.Authorization}", $"{e.Http.Body}"));
                break;
            case EventKind.RequestDone when e.Failure != Failure.None && e.Failure != Failure.NameTaken:
                Debug.LogError(e.Text.ToString());
                break;
            case EventKind.RequestDone when e.Number == _creation:
                _login = _client.LogIn(PlayerName, Password);
                break;
            case EventKind.RequestDone when e.Number == _login:
                _client.Connect();
                break;
            case EventKind.State:
                Debug.Log($"{e.State}. {e.Text}");
                break;
            case EventKind.MeshAdded:
                _terrain.Add(e.Number, Build(e.Number, e.Mesh));
                break;
            case EventKind.MeshRemoved when _terrain.Remove(e.Number, out var removed):
                Remove(removed);
                break;
            case EventKind.Teleported:
                var shift = To(_client.Recentre());
                foreach (var filter in _terrain.Values)
                    filter.transform.position += shift;
                break;
        }
    }

    private MeshFilter Build(uint number, MeshHeader header)
    {
        var vertices = new Vertex[header.VertexCount];
        var indices = new int[header.IndexCount];
        _client.GetMesh(number, vertices, indices);
        var mesh = new Mesh { indexFormat = IndexFormat.UInt32 };
        mesh.SetVertices(Array.ConvertAll(vertices, vertex => To(vertex.Position)));
        mesh.SetNormals(Array.ConvertAll(vertices, vertex => To(vertex.Normal)));
        mesh.SetTriangles(indices, 0);

        var filter = new GameObject("Terrain").AddComponent<MeshFilter>();
        filter.sharedMesh = mesh;
        filter.transform.position = To(header.Position);
        filter.gameObject.AddComponent<MeshRenderer>().sharedMaterial = Ground;
        return filter;
    }

    private static void Remove(MeshFilter filter)
    {
        if (!filter)
            return;

        Destroy(filter.sharedMesh);
        Destroy(filter.gameObject);
    }

    private IEnumerator Perform(uint number, string method, string url, string authorization, string body)
    {
        using var request = new UnityWebRequest(url, method) { downloadHandler = new DownloadHandlerBuffer(), timeout = 15 };
        if (authorization != "")
            request.SetRequestHeader("Authorization", authorization);
        if (body != "")
            request.uploadHandler = new UploadHandlerRaw(Encoding.UTF8.GetBytes(body)) { contentType = "application/json" };
        yield return request.SendWebRequest();

        var retryAfter = int.TryParse(request.GetResponseHeader("Retry-After"), out var seconds) ? seconds : 0;
        if (request.result == UnityWebRequest.Result.ConnectionError)
            _client.AnswerHttp(number, 0, 0, Encoding.UTF8.GetBytes(request.error));
        else
            _client.AnswerHttp(number, (int)request.responseCode, retryAfter, request.downloadHandler.data);
    }

    private static Vec3 From(Vector3 vector) => new Vec3(vector.x, vector.y, vector.z);

    private static Vector3 To(Vec3 vector) => new Vector3(vector.X, vector.Y, vector.Z);

    private static Quaternion To(Quat turn) => new Quaternion(turn.X, turn.Y, turn.Z, turn.W);
}
