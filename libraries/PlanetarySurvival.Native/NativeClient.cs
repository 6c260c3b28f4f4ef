using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.Native.Manifests;
using ActionResult = PlanetarySurvival.Client.ActionResult;
using Hand = PlanetarySurvival.Contracts.Players.Hand;

namespace PlanetarySurvival.Native;

/// <summary>What a handle stands for: an account, and from its first connect a <see cref="GameClient"/> with its terrain.</summary>
internal sealed partial class NativeClient : IDisposable
{
    private const int ManifestBytesMax = 16 * 1024 * 1024;
    private const int UnreadEventsMax = 16_384;
    private const double DisplaySecondsMax = 1e11;
    private const Option AllOptions =
        Option.PlainHttp | Option.HostHttp | Option.Relay | Option.NoTerrain | Option.Counterclockwise | Option.Standalone |
        Option.Scenery | Option.NoBatches;
    private const ButtonKind AllButtons = ButtonKind.Jump | ButtonKind.Run | ButtonKind.Gather | ButtonKind.Jetpack;

    private readonly EventQueue _events = new();
    private readonly TimeProvider _time;
    private readonly HostAxes _axes;
    private readonly NativeBatches _batches;
    private readonly GameDefinition? _game;
    private readonly Dictionary<(string Role, int Number), Layout> _layouts;
    private readonly Option _options;
    private readonly int _detailMetres;
    private readonly int _viewMetres;

    private GameClient? _client;
    private TerrainMeshes? _terrain;
    private TerrainLimits _terrainLimits;
    private (ushort Yaw, short Pitch) _heading;
    private ActionResult _lastResult;
    private int _resultsUnread;

    public NativeClient(in Options options, TimeProvider time)
    {
        if (options.AbiVersion != Imports.AbiVersion)
            throw new ArgumentException($"abi_version is {options.AbiVersion}, but this library has PS_ABI_VERSION {Imports.AbiVersion}.");
        if (!Enum.IsDefined(options.Axes) || (options.Flags & ~AllOptions) != 0)
            throw new ArgumentException($"axes {(int)options.Axes} or flags {(int)options.Flags} are unknown to this library.");

        _time = time;
        _options = options.Flags;
        _axes = new HostAxes(options.Axes);
        var isStandalone = _options.HasFlag(Option.Standalone);
        _detailMetres = options.DetailMetres != 0 ? options.DetailMetres : isStandalone ? TerrainMeshes.StandaloneDetailMetres : 60;
        _viewMetres = options.ViewMetres != 0 ? options.ViewMetres : isStandalone ? TerrainMeshes.StandaloneViewMetres : 2500;
        TerrainMeshes.CheckDistances(_detailMetres, _viewMetres);
        _game = options.Manifest == 0 ? null : GameManifest.Read(new Pointer<byte>(options.Manifest).Text("manifest", ManifestBytesMax));
        _layouts = (_game?.ClientLayouts ?? []).ToDictionary(layout => (layout.Role, (int)layout.Number));

        var gateway = new Pointer<byte>(options.Gateway).Text("gateway").Trim();
        if (!Uri.TryCreate(gateway, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
            throw new ArgumentException($"gateway must be an address such as http://127.0.0.1:8080, but is '{gateway}'.");
        if (PlainHttp.IsPublic(address) && !_options.HasFlag(Option.PlainHttp))
            throw new ArgumentException(PlainHttp.Refusal(address, "set PS_OPTION_PLAIN_HTTP (in Unity, Option.PlainHttp)"));

        var isHostHttp = _options.HasFlag(Option.HostHttp);
        SodiumCryptography.Install();
        Http = new HostHttp(_events);
        var client = GatewayClient.CreateWithPlainHttp(address, isHostHttp ? Http : CreateHandler(address));
        Account = new NativeAccount(client, _events, EndPlay);
        Meshes = new NativeMeshes(_events, _axes, _options.HasFlag(Option.Counterclockwise));
        _batches = new NativeBatches(_events, _axes);
    }

    public Lock CallLock { get; } = new();

    public HostHttp Http { get; }

    public NativeAccount Account { get; }

    public NativeMeshes Meshes { get; }

    /// <summary>Tests wait for it before they advance their clock.</summary>
    public Task? PendingTicket => _client?.PendingTicket;

    private bool IsConnected => _client is { State: not (ClientState.Idle or ClientState.Left or ClientState.Failed) };

    public Status Connect()
    {
        if (IsConnected)
            throw new WrongStateException($"The client is {_client!.State}: connect once, and again only after Left or Failed.");

        (_client ??= CreateClient(Account.RequiredLogin())).Connect();
        return Status.Ok;
    }

    public Status Leave()
    {
        _client?.Leave();
        return Status.Ok;
    }

    public Status Update(in Controls controls, double? displaySeconds = null)
    {
        RequireRoom(_events.Count);
        if (!float.IsFinite(controls.Right + controls.Forward) || (controls.Buttons & ~AllButtons) != 0)
            throw new ArgumentException(
                $"The stick ({controls.Right}, {controls.Forward}) or the buttons {(int)controls.Buttons} are invalid.");

        if (displaySeconds is not (null or (> -DisplaySecondsMax and < DisplaySecondsMax)))
            throw new ArgumentException($"display_seconds must be a time in seconds, but is {displaySeconds}.");

        var look = _axes.Direction(controls.Look, "look");
        if (_client is null)
            return Status.Ok;

        if (look != default && !_client.Region.IsNone)
            _heading = _client.Heading(look);
        var buttons = (PlayerButtons)controls.Buttons;
        var input = new PlayerInput(Stick(controls.Right), Stick(controls.Forward), _heading.Yaw, _heading.Pitch, buttons);
        if (displaySeconds is { } seconds)
            _client.Update(input, TimeSpan.FromSeconds(seconds));
        else
            _client.Update(input);
        _terrain?.Update();
        _batches.Update();
        return Status.Ok;

        static sbyte Stick(float value) => (sbyte)MathF.Round(Math.Clamp(value, -1, 1) * sbyte.MaxValue);
    }

    /// <summary>With the rotation of a play area, the poses are relative to that.</summary>
    public Status Track(Quat? playArea, in Poses poses)
    {
        var rotation = _axes.In(playArea.GetValueOrDefault(), "rotation");
        var head = _axes.In(poses.Head, "head");
        var left = _axes.In(poses.Left.Placement, "left");
        var right = _axes.In(poses.Right.Placement, "right");
        if (_client is not { Region.IsNone: false })
            return Status.Ok;

        var fingers = default(FingerBends);
        Bend(Hand.Left, poses.Left);
        Bend(Hand.Right, poses.Right);
        if (playArea is null)
            _client.Track(head, left, right, fingers);
        else
            _client.TrackInPlayArea(rotation, head, left, right, fingers);
        return Status.Ok;

        void Bend(Hand hand, in HandPose pose)
        {
            ReadOnlySpan<float> bends = [pose.Thumb, pose.Index, pose.Middle, pose.Ring, pose.Little];
            for (var i = 0; i < bends.Length; i++)
                fingers[hand, i] = bends[i];
        }
    }

    public Status ResetPlayArea()
    {
        _client?.ResetPlayArea();
        return Status.Ok;
    }

    public Status SetTerrainLimits(in TerrainLimits limits)
    {
        _terrainLimits = limits;
        if (_terrain is null)
            return Status.Ok;

        _terrain.MeshesPerUpdate = Limit(limits.MeshesPerFrame, TerrainMeshes.DefaultMeshesPerUpdate);
        _terrain.VerticesPerUpdate = Limit(limits.VerticesPerFrame, TerrainMeshes.DefaultVerticesPerUpdate);
        _terrain.Cores = limits.Cores;
        return Status.Ok;

        static int Limit(uint given, int standard) => given == 0 ? standard : int.CreateSaturating(given);
    }

    public Status Recentre(out Vec3 shift)
    {
        shift = default;
        if (_client is not { Region.IsNone: false })
            return Status.Ok;

        shift = _axes.Position(_client.Origin.RelativeTo(_client.Position));
        _client.Recentre();
        return Status.Ok;
    }

    public Status NextEvent(out ClientEvent next)
    {
        while (_events.TryTake(out next, out var subject))
        {
            switch (next.Kind)
            {
                case EventKind.Http when !Http.TakeEvent(next.Number):
                case EventKind.ProofNeeded when !Account.TakeEvent(next.Number):
                    continue;
                case EventKind.RequestDone:
                    Account.Finish(next.Number, (PlayerLogin?)subject);
                    break;
                case EventKind.Action:
                    _lastResult = (ActionResult)subject!;
                    _resultsUnread--;
                    break;
                case EventKind.MeshAdded:
                    next.Mesh = Meshes.TellAdded(next.Number, (TerrainMesh)subject!, _client?.Origin ?? default);
                    break;
                case EventKind.MeshRemoved:
                    Meshes.TellRemoved(next.Number);
                    break;
                case EventKind.BatchChanged:
                    _batches.TellChanged(next.Number, (SceneryBatch)subject!);
                    break;
                case EventKind.BatchRemoved:
                    _batches.TellRemoved(next.Number);
                    break;
            }

            return Status.Ok;
        }

        return Status.None;
    }

    public void Dispose()
    {
        using (Account)
        using (_client)
        using (_terrain)
        {
            // Without a goodbye, the servers see a lost connection and keep the player in the world for a while.
            _client?.Leave();
            _client?.Poll();
        }
    }

    private static void RequireRoom(int unread)
    {
        if (unread >= UnreadEventsMax)
            throw new WrongStateException(
                $"{UnreadEventsMax} events are unread: call ps_update, and ps_next_event until it returns PS_NONE.");
    }

    // A redirect to https would load OpenSSL, and the gateway never redirects.
    private static SocketsHttpHandler CreateHandler(Uri address)
    {
        if (address.Scheme == Uri.UriSchemeHttps)
            SodiumCryptography.RequireTls();

        var handler = GatewayTransport.CreateHandler(address);
        handler.AllowAutoRedirect = false;
        return handler;
    }

    private GameClient CreateClient(PlayerLogin login)
    {
        var options = new GameClientOptions
        {
            Game = _game,
            RequireMatchingGame = true,
            UseRelay = _options.HasFlag(Option.Relay),
            Extensions = Extensions,
        };
        var client = new GameClient(login, options, _time);
        client.StateChanged += state => _events.Add(
            new(new() { Kind = EventKind.State, State = (State)state, Reason = (Reason)client.Problem.Reason }, client.Problem.Text));
        client.Warned += warning => _events.Add(new(new() { Kind = EventKind.Warning, Reason = (Reason)warning.Reason }, warning.Text));
        client.Heard += line => _events.Add(new(new() { Kind = EventKind.Chat, Player = line.Player.Value }, line.Text, line.Name));
        client.ReportAnswered += result =>
            _events.Add(new(new() { Kind = EventKind.Report, Player = result.Player.Value, Value = (long)result.Outcome }));
        client.Teleported += () => _events.Add(new(new() { Kind = EventKind.Teleported }));
        client.ActionAnswered += TellResult;
        client.TradeOffered += offer => _events.Add(new(new()
        {
            Kind = EventKind.Trade,
            Player = offer.Player.Value,
            Trade = new() { Given = ItemOf(offer.Given), Asked = ItemOf(offer.Asked), IsDone = offer.IsDone ? 1 : 0 },
        }));
        if (ShowsScenery && !_options.HasFlag(Option.NoBatches))
            _batches.Start(client);
        if (_options.HasFlag(Option.NoTerrain))
            return client;

        _terrain = new TerrainMeshes(client, _detailMetres, _viewMetres, _options.HasFlag(Option.Standalone));
        SetTerrainLimits(_terrainLimits);
        _terrain.Added += Meshes.Add;
        _terrain.Removed += Meshes.Remove;
        return client;

        static Engine.Item ItemOf(Goods goods) => new() { Number = goods.Id.Number, Units = goods.Units };
    }

    private void EndPlay()
    {
        if (IsConnected)
            throw new WrongStateException($"The client is {_client!.State}: leave before another login.");

        // Polling reports the results of actions that were queued after the last update.
        _client?.Poll();
        foreach (var mesh in _terrain?.Current ?? [])
            Meshes.Remove(mesh);
        _batches.Stop();
        _terrain?.Dispose();
        _client?.Dispose();
        _terrain = null;
        _client = null;
    }
}
