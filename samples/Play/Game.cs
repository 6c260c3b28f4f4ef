using System.Collections.Concurrent;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Play;

/// <summary>The game loop of one player: it feeds the page's requests to a <see cref="GameClient"/>, and posts what the page should show.</summary>
internal sealed class Game : IDisposable
{
    // The page's frames drive the loop. While a slow or hidden page sends none, the client must still be updated.
    private static readonly TimeSpan FrameMax = TimeSpan.FromMilliseconds(20);

    private readonly GameClient _client;
    private readonly TerrainMeshes _terrain;
    private readonly ServerChanges _changes;
    private readonly Action<object> _post;
    private readonly Dictionary<TerrainMesh, int> _meshIds = [];
    private int _lastMeshId;
    private Controls? _controls;
    private Aim? _aim;

    public Game(GatewayClient gateway, Login login, Action<object> post)
    {
        _post = post;
        _client = new GameClient(new PlayerLogin(gateway, login.Name, login.Password));
        try
        {
            _terrain = new TerrainMeshes(_client, login.DetailMetres, login.ViewMetres);
        }
        catch (ArgumentOutOfRangeException)
        {
            _client.Dispose();
            throw;
        }

        _changes = new ServerChanges(_client, post);
        _client.Heard += line => post(new { Type = "chat", line.Name, line.Text });
        _client.ActionAnswered += result => post(new { Type = "result", result.Kind, result.Outcome, result.Refusal, Gained = Views.Items(result.Gained) });
        _terrain.Added += mesh => post(new MeshMessage(_meshIds[mesh] = ++_lastMeshId, mesh, _client));
        _terrain.Removed += mesh =>
        {
            _meshIds.Remove(mesh, out var id);
            post(new { Type = "removed", Id = id });
        };
    }

    /// <summary>Plays until the client fails or the tab is closed.</summary>
    public void Run(BlockingCollection<Request> requests, CancellationToken closed)
    {
        _post(Views.Content);
        _client.Connect();
        while (_client.State is not (ClientState.Left or ClientState.Failed))
        {
            if (closed.IsCancellationRequested)
                _client.Leave();

            // All waiting requests share one update, so that a busy machine skips frames instead of falling behind.
            var before = _controls;
            for (var wait = FrameMax; requests.TryTake(out var request, wait); wait = TimeSpan.Zero)
                Handle(request);

            Update();
            if (!ReferenceEquals(_controls, before))
                _post(Views.Frame(_client, _aim, _terrain.IsComplete));
        }

        if (_client.State == ClientState.Failed)
            _post(new { Type = "end", _client.Problem.Text, _client.Problem.Reason });
    }

    public void Dispose()
    {
        _terrain.Dispose();
        _client.Dispose();
    }

    private void Handle(Request request)
    {
        try
        {
            if (request is Controls controls)
                _controls = controls;
            else if (request is ActionRequest action)
                Actions.Do(_client, action, _aim);
            else if (request is not Chat chat)
                throw new ArgumentException("After the login, a message's type must be controls, action or chat.");
            else if (!_client.Say(chat.Text))
                throw new ArgumentException("The message was not sent, because you are not connected.");
        }
        catch (ArgumentException problem)
        {
            _post(new { Type = "notice", Text = problem.Message.Split(" (Parameter")[0] });
        }
    }

    private void Update()
    {
        if (_controls is { } controls && !_client.Region.IsNone)
        {
            var (yaw, pitch) = _client.Heading(controls.Heading);
            _client.Update(new PlayerInput(controls.Right, controls.Forward, yaw, pitch, controls.Buttons));

            // After the update, so that the body has turned to the heading that these poses are relative to.
            var body = _client.Me.Body;
            _client.Track(body.Of(controls.Head), body.Of(controls.LeftHand), body.Of(controls.RightHand));
            _aim = Aim.Along(body.Of(controls.Aim), _client);
        }
        else
        {
            _client.Update(default);
        }

        _terrain.Update();
        _changes.Update();
    }
}
