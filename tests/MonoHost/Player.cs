using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Net.Http;
using System.Text;
using System.Threading;
using PlanetarySurvival.Engine;
using SurvivalGame;

namespace PlanetarySurvival.MonoHost
{
    /// <summary>Digs, chats, tries a bandage and runs around the pole, with the host's HTTP.</summary>
    internal sealed class Player : IDisposable
    {
        private const string Password = "a long password";

        private readonly HttpClient _http = new HttpClient();
        private readonly Dictionary<uint, int> _batches = new Dictionary<uint, int>();
        private readonly PlanetaryClient _client;
        private readonly TextWriter _output;
        private readonly string _name;
        private readonly uint _creation;
        private uint _dig;
        private int _frames;
        private int _meshes;
        private string? _server;

        public Player(string gateway, string manifest, string name, TextWriter output)
        {
            const Option options = Option.HostHttp | Option.Relay | Option.Scenery;
            _client = new PlanetaryClient(gateway, manifest, options, detailMetres: 25, viewMetres: 100);
            _creation = _client.CreateAccount(name, Password);
            _name = name;
            _output = output;
        }

        public bool HasMeshes => _meshes > 0;

        public void Play(Func<bool> isOver)
        {
            for (; !isOver(); Thread.Sleep(1000 / 72))
            {
                var player = _client.Player;
                var x = player.Feet.X - player.PlanetCentre.X;
                var z = player.Feet.Z - player.PlanetCentre.Z;
                var distance = MathF.Sqrt(x * x + z * z) + 0.01f;
                var inwards = (distance - 20) / 5;
                var look = new Vec3(-z - inwards * x, 0, x - inwards * z);
                _client.Update(new Controls { Forward = _frames > 72 ? 1 : 0, Look = look, Buttons = ButtonKind.Run });
                while (_client.NextEvent(out var next))
                    Handle(next);
                if (player.State != State.Playing || (player.Flags & Flag.GameActive) == 0)
                    continue;

                // In the first frames, a ray would hit ground that other players have dug away.
                if (_dig == 0 && _frames > 48 && _output != TextWriter.Null)
                    Begin(new Vec3(player.Feet.X + 3 * x / distance, player.Feet.Y + 2, player.Feet.Z + 3 * z / distance));
                Report(player);
            }
        }

        public void Leave()
        {
            _client.Leave();
            Play(() => _client.Player.State == State.Left);
            _output.WriteLine("Left.");
        }

        public void Dispose()
        {
            _client.Dispose();
            _http.Dispose();
        }

        private void Begin(Vec3 above)
        {
            var ray = new TerrainRay { From = above, Direction = new Vec3(0, -1, 0), Length = 5 };
            var place = _client.Raycast(ray, out var hit) ? hit.Position : _client.Player.Feet;
            _dig = _client.Act(new BuiltInAction { Kind = ActKind.Dig, Place = place, Radius = 0.5f });
            _client.Perform(new Heal());
            _client.Say("Hello from Mono");
        }

        private void Report(in PlayerView player)
        {
            var server = _client.GetText(TextKind.Server);
            if (server == _server && ++_frames % 72 != 0)
                return;

            _server = server;
            _client.TryGet(player.Avatar, out Health health);
            var counted = _client.Statistics;
            _output.WriteLine(
                $"On {server}: {counted.Transfers} transfers, {counted.SessionsLost} sessions lost, {counted.InputsSafe} inputs safe, " +
                $"{counted.InputsLost + counted.InputsSafeBroken} inputs lost, {counted.Corrections} corrections, {_meshes} meshes, " +
                $"{_batches.Values.Sum()} pieces and plants, health {100 - health.Damage}");
        }

        private void Handle(in ClientEvent e)
        {
            switch (e.Kind)
            {
                case EventKind.Http:
                    Perform(e.Number, e.Http);
                    break;
                case EventKind.RequestDone when e.Failure != Failure.None && e.Failure != Failure.NameTaken:
                case EventKind.State when e.State == State.Failed:
                    throw new InvalidOperationException(e.Text.ToString());
                case EventKind.RequestDone when e.Number == _creation:
                    _client.LogIn(_name, Password);
                    break;
                case EventKind.RequestDone:
                    _client.Connect();
                    break;
                case EventKind.Chat:
                    _output.WriteLine($"{e.Name} says: {e.Text}");
                    break;
                case EventKind.Action:
                    _output.WriteLine(
                        $"{(e.Number == _dig ? "Dig" : "Heal")}: outcome {(int)e.Result.Outcome}, refusal {(int)e.Result.Refusal}");
                    break;
                case EventKind.MeshAdded:
                    _client.GetMesh(e.Number, new Vertex[e.Mesh.VertexCount], new int[e.Mesh.IndexCount]);
                    _meshes++;
                    break;
                case EventKind.MeshRemoved:
                    _meshes--;
                    break;
                case EventKind.BatchChanged:
                    _batches[e.Number] = _client.GetBatch(e.Number, out _).Length;
                    break;
                case EventKind.BatchRemoved:
                    _batches.Remove(e.Number);
                    break;
            }
        }

        // A game would not wait here.
        private void Perform(uint number, HttpCall call)
        {
            using var request = new HttpRequestMessage(new HttpMethod(call.Method.ToString()), call.Url.ToString());
            if (call.Authorization.ToString() is { Length: > 0 } authorization)
                request.Headers.Add("Authorization", authorization);
            if (call.Body.ToString() is { Length: > 0 } body)
                request.Content = new StringContent(body, Encoding.UTF8, "application/json");

            using var response = _http.SendAsync(request).Result;
            var retryAfter = (int)(response.Headers.RetryAfter?.Delta?.TotalSeconds ?? 0);
            _client.AnswerHttp(number, (int)response.StatusCode, retryAfter, response.Content.ReadAsByteArrayAsync().Result);
        }
    }
}
