using System.Collections.Concurrent;
using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Play;

/// <summary>The game loop of one player: it feeds the page's requests to a <see cref="GameClient"/>, and posts what the page should show.</summary>
internal sealed class Game : IDisposable
{
    // The page's frames drive the loop. While a slow or hidden page sends none, the client must still be updated.
    private static readonly TimeSpan FrameMax = TimeSpan.FromMilliseconds(20);

    // Floats lose precision far from the origin. Only a long teleport moves it, because the page may draw one wrong frame then.
    private const double OriginMetresMax = 500;

    // A hidden tab or headset session sends no frames, and so no release of the stick.
    private static readonly TimeSpan ControlsHoldFor = TimeSpan.FromSeconds(2);

    private readonly GameBuilds _builds;
    private readonly PlayerLogin _player;
    private readonly ConditionedSocket _link = new(new UdpSocket(), new(), Random.Shared.Next(), TimeProvider.System.GetTimestamp());
    private readonly GameClient _client;
    private readonly TerrainMeshes _terrain;
    private readonly SceneryBatches _scenery;
    private readonly ServerChanges _changes;
    private readonly Account _account;
    private readonly Action<object> _post;
    private readonly Dictionary<TerrainMesh, int> _meshIds = [];
    private readonly Offers _offers;
    private readonly Answers _answers;
    private int _lastMeshId;
    private Controls? _controls;
    private long _controlsAt;
    private Aim? _aim;
    private PieceSite? _site;
    private EntityId _target;
    private GameView _game;
    private Belongings? _shown;

    public Game(GatewayClient gateway, GameBuilds builds, Login login, Action<object> post)
    {
        _post = post;
        _builds = builds;
        _game = new GameView(builds.Current);
        _player = new PlayerLogin(gateway, login.Name, login.Password);
        _account = new Account(_player, post);
        _client = new GameClient(_player, new GameClientOptions { Game = _game.Definition, OpenSocket = () => _link });
        try
        {
            _terrain = new TerrainMeshes(_client, login.DetailMetres, login.ViewMetres);
        }
        catch (ArgumentOutOfRangeException)
        {
            _client.Dispose();
            throw;
        }

        _scenery = new SceneryBatches(_client);
        _changes = new ServerChanges(_client, post);
        _offers = new Offers(TimeProvider.System, player => _client.NameOf(player) ?? "A player", Notice);
        _answers = new Answers(_offers);
        _client.Warned += warning => Notice(warning.Text);
        _client.Heard += line => post(new { Type = "chat", Player = $"{line.Player}", line.Name, line.Text });
        _client.ReportAnswered += result => PostReport(result.Player, result.Outcome);
        _client.TradeOffered += offer => _offers.Receive(offer, Own);
        _client.ActionAnswered += result =>
        {
            if (_answers.Take(result, Own) is { } answer)
                post(answer);
        };
        _client.Teleported += () =>
        {
            var origin = _client.Origin.DistanceMetres(_client.Position) > OriginMetresMax ? _client.Position : _client.Origin;
            post(new { Type = "teleported", Shift = _client.Origin.RelativeTo(origin) });
            _client.Origin = origin;
        };
        _terrain.Added += mesh => post(new MeshMessage(_meshIds[mesh] = ++_lastMeshId, mesh, _client));
        _terrain.Removed += mesh =>
        {
            _meshIds.Remove(mesh, out var id);
            post(new { Type = "removed", Id = id });
        };
    }

    private Belongings Own => new(_client.Content, _client.Items, _client.Progress);

    /// <summary>Plays until the client fails or the tab is closed.</summary>
    public void Run(BlockingCollection<Request> requests, CancellationToken closed)
    {
        _post(new { Type = "begin" });
        _post(_game.Describe());
        _post(new { Type = "profiles", Profiles = NetworkConditions.ByName.Select(one => new { Name = one.Key, Text = $"{one.Value}" }) });
        _client.Connect();
        while (_client.State is not (ClientState.Left or ClientState.Failed))
        {
            if (closed.IsCancellationRequested)
                _client.Leave();

            // All waiting requests share one update, so that a busy machine skips frames instead of falling behind.
            var before = _controls;
            for (var wait = FrameMax; requests.TryTake(out var request, wait); wait = TimeSpan.Zero)
                Handle(request);

            FollowBuild();
            Update(before);
            Voices.Post(_client, _game.Voice, _post);
            var own = Own;
            if (own.Content != _shown?.Content)
                _post(Views.Content(own.Content));
            if (own != _shown)
                _post((_shown = own).Describe());
            while (_scenery.TryTake(out var batch))
                _post(Views.Batch(batch, _client));
            if (!ReferenceEquals(_controls, before))
            {
                var isComplete = _terrain.IsComplete && _scenery.IsComplete;
                _post(Views.Frame(_client, _game, own, _offers, _aim, _site, _target, isComplete, _controls!.Recentres));
            }
        }

        if (_client.State == ClientState.Failed)
            _post(Ending.Of(_client.Problem with { Text = DescribeFailure(closed) }, _client.Name));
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
            switch (request)
            {
                case Controls controls:
                    _controls = controls;
                    _controlsAt = TimeProvider.System.GetTimestamp();
                    break;
                case GameRequest action:
                    _answers.Expect(_game.Perform(_client, action), action, _client.NameOf(_aim?.Body?.Owner ?? default));
                    break;
                case ActionRequest action:
                    Do(action);
                    break;
                case Decline decline when PlayerId.TryParse(decline.Player, out var offerer):
                    _offers.Forget(offerer);
                    break;
                case AccountRequest account:
                    _ = _account.HandleAsync(account);
                    break;
                case Chat chat:
                    _post(new { Type = "said", Problem = Say(chat.Text) });
                    break;
                case Voice voice:
                    if (_game.Voice is { } stream)
                        _client.SendStreamFrame(stream.Number, voice.Frame);
                    break;
                case Report report when PlayerId.TryParse(report.Player, out var player):
                    if (!_client.Report(player, report.Reason))
                        PostReport(player, outcome: null);
                    break;
                case ChooseNetwork network:
                    Choose(NetworkConditions.Named(network.Name));
                    break;
                default:
                    throw new ArgumentException(
                        "After the login, a message's type must be controls, action, game, decline, chat, voice, lists, befriend, " +
                        "block, report, return or network.");
            }
        }
        catch (Exception problem) when (problem is ArgumentException or FormatException)
        {
            Notice(problem.Message.Split(" (Parameter")[0]);
        }
    }

    private void Do(ActionRequest action)
    {
        var other = _client.NameOf(Actions.OtherOf(_client, action, _aim));
        if (action.OnlyOpens && Actions.StructureOf(_client, action, _aim) is { } structure && structure.Owner != _client.Player)
            _answers.ExpectAccess(_client.AskAccess(structure.Id), action, other);
        _answers.Expect(Actions.Do(_client, action, _aim, _site), action, other);
    }

    private void Notice(string text) => _post(new { Type = "notice", Text = text });

    private void PostReport(PlayerId player, ReportOutcome? outcome) => _post(new
    {
        Type = "reported",
        Player = $"{player}",
        IsStored = outcome == ReportOutcome.Stored,
        Text = outcome switch
        {
            null => "The report was not sent: you are not connected, or the last one is still open. Try again in a moment.",
            ReportOutcome.Stored => "The operators have your report, with the chat that you have received.",
            ReportOutcome.TooMany => "You have made too many reports today. You can still block the player.",
            ReportOutcome.NoAnswer or ReportOutcome.Unavailable => "The report was not confirmed. Try again later.",
            _ => "That player's account no longer exists, so there is nobody to report.",
        },
    });

    private void Choose(NetworkConditions profile)
    {
        _link.Conditions = profile;
        _post(new { Type = "profile", Name = NetworkConditions.ByName.First(one => one.Value == profile).Key, Text = $"{profile}" });
    }

    /// <summary>Returns why the line was not sent, or null.</summary>
    private string? Say(string text) =>
        !Contracts.Protocol.Say.IsSayable(text) ? "The message has a control character, such as a tab. Remove it."
        : _client.Say(text) ? null
        : _client.State == ClientState.Playing ? "The message was not sent, because you write too fast. Wait a second."
        : "The message was not sent, because you are not connected.";

    // Servers that refuse a client without their game give the same reason as for an old protocol.
    private string DescribeFailure(CancellationToken closed)
    {
        var own = _game.Definition.Name;
        return _client.Problem.Reason == ProblemReason.UpdateNeeded
            && _player.GetGameNameAsync(closed).GetAwaiter().GetResult() is { } world && world != own
            ? GameMatch.DescribeOther(world, own)
            : _client.Problem.Text;
    }

    private void FollowBuild()
    {
        if (_builds.Current is var newest && newest == _game.Definition)
            return;

        _game = new GameView(newest);
        _client.ReplaceGame(newest);
        _post(_game.Describe());
        Notice("The world runs the new build.");
    }

    private void Update(Controls? before)
    {
        if (_controls is { } controls && !_client.Region.IsNone)
        {
            var rotation = controls.PlayArea.Rotation;
            var (yaw, pitch) = _client.Heading(Vector3.Transform(Vector3.UnitZ, rotation * controls.Head.Rotation));
            var input = TimeProvider.System.GetElapsedTime(_controlsAt) < ControlsHoldFor
                ? new PlayerInput(controls.Right, controls.Forward, yaw, pitch, controls.Buttons)
                : new PlayerInput(0, 0, yaw, pitch, default);
            var time = TimeSpan.FromMilliseconds(Math.Clamp(controls.Milliseconds, 0, 1e14));
            if (controls.Recentres != before?.Recentres)
                _client.ResetPlayArea();
            _client.TrackInPlayArea(time, rotation, controls.Head, controls.LeftHand, controls.RightHand);
            if (ReferenceEquals(controls, before))
                _client.Update(input);
            else
                _client.Update(input, time);
            var pointer = _client.PlayArea.Of(controls.Aim);
            _aim = Aim.Along(pointer, _client);
            _target = Aim.TargetAlong(pointer, _aim, _client);
            _site = _client.Content.FindPiece(controls.Piece) is { } kind
                ? _client.SiteFor(kind, pointer.Position, Vector3.Transform(Vector3.UnitZ, pointer.Rotation))
                : null;
        }
        else
        {
            _client.Update(default);
        }

        _terrain.Update();
        _scenery.Update();
        _changes.Update();
        _offers.Update();
    }
}
