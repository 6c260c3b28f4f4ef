using Godot;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

/// <summary>The local player: logs in, passes the headset and the controls to the SDK once per frame, and moves to where the SDK predicts.</summary>
public partial class Player : XROrigin3D
{
    [Export] public string Gateway = "http://127.0.0.1:8080";
    [Export] public string Account = "ada";
    [Export] public string Password = "a long password";
    [Export] public XRCamera3D Head = null!;
    [Export] public XRController3D Left = null!;
    [Export] public XRController3D Right = null!;
    [Export] public Terrain Terrain = null!;
    [Export] public Sea Sea = null!;
    [Export] public Avatars Avatars = null!;

    private GatewayClient _gateway = null!;
    private GameClient _client = null!;
    private OpenXRApiExtension? _openXr;
    private TimeSpan _displayTime;
    private bool _wasDigging;

    public override async void _Ready()
    {
        _gateway = new GatewayClient(new Uri(Gateway));
        _client = new GameClient(new PlayerLogin(_gateway, Account, Password));
        _client.StateChanged += state => GD.Print($"{state}. {_client.Problem}");
        _client.Warned += warning => GD.PushWarning(warning.Text);
        _client.ActionAnswered += result => GD.Print($"{result.Kind}: {result.Outcome}, {result.Refusal}");
        Terrain.Follow(_client);
        if (XRServer.FindInterface("OpenXR") is OpenXRInterface headset && headset.IsInitialized())
        {
            GetViewport().UseXR = true;
            DisplayServer.WindowSetVsyncMode(DisplayServer.VSyncMode.Disabled);
            headset.PoseRecentered += () => _client.ResetPlayArea();
            _openXr = new OpenXRApiExtension();
        }

        try
        {
            // Godot continues on the main thread.
            await _gateway.CreateAccountAsync(Account, Password);
            _client.Connect();
        }
        catch (GatewayException failure)
        {
            GD.PushError(failure.Message);
        }
    }

    public override void _Process(double delta)
    {
        var keys = Input.GetVector("ui_left", "ui_right", "ui_down", "ui_up");
        var stick = (Left.GetVector2("primary") + keys).LimitLength();
        var jumps = Right.IsButtonPressed("ax_button") || Input.IsKeyPressed(Key.Space);
        var digs = Right.IsButtonPressed("trigger_click") || Input.IsKeyPressed(Key.E);
        if (digs && !_wasDigging)
            _client.Dig((Right.GlobalPosition - 2 * Right.GlobalBasis.Z).ToSdk(), radiusMetres: 1.5f);
        _wasDigging = digs;

        var (yaw, pitch) = _client.Heading((-Head.GlobalBasis.Z).ToSdk());

        // The play area tilts with the planet's surface, but does not turn with the head. The tracked nodes are its children.
        var up = _client.Region.IsNone ? Vector3.Up : _client.Me.Body.ToGodot().Basis.Y.Normalized();
        _client.TrackInPlayArea(new Quaternion(Vector3.Up, up).ToSdk(), Head.ToSdk(), Left.ToSdk(), Right.ToSdk());

        // OpenXR counts nanoseconds. Without it, Godot smooths delta to the display's rate.
        _displayTime = _openXr is null
            ? _displayTime + TimeSpan.FromSeconds(delta)
            : TimeSpan.FromTicks(_openXr.GetPredictedDisplayTime() / TimeSpan.NanosecondsPerTick);
        var buttons = jumps ? PlayerButtons.Jump : PlayerButtons.None;
        _client.Update(new PlayerInput((sbyte)(127 * stick.X), (sbyte)(127 * stick.Y), yaw, pitch, buttons), _displayTime);
        if (_client.Region.IsNone)
            return;

        GlobalTransform = _client.PlayArea.ToGodot();
        Terrain.Draw();
        Sea.Draw(_client);
        Avatars.Draw(_client);
    }

    public override void _ExitTree()
    {
        _client.Leave();
        _client.Poll();
        _client.Dispose();
        _gateway.Dispose();
    }
}
