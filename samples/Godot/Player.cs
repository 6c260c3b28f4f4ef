using Godot;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

/// <summary>The player's node: an XROrigin3D with a camera and two controllers. Set physics/common/physics_ticks_per_second to 90.</summary>
public partial class Player : XROrigin3D
{
    [Export] public XRCamera3D Head = null!;
    [Export] public XRController3D Left = null!;
    [Export] public XRController3D Right = null!;
    [Export] public PackedScene Puppet = null!;

    private readonly Dictionary<PlayerId, Node3D> _others = [];
    private GameClient _client = null!;

    public override void _Ready()
    {
        _client = new GameClient(new PlayerLogin(new GatewayClient(new Uri("http://127.0.0.1:8080")), "ada", "a long password"));
        _client.StateChanged += state => GD.Print($"{state}. {_client.Problem}");
        _client.Connect();
    }

    public override void _PhysicsProcess(double delta)
    {
        var (stick, look) = (Left.GetVector2("primary"), -Head.GlobalBasis.Z);
        var (yaw, pitch) = _client.Heading(new(look.X, look.Y, -look.Z));
        _client.Track(Ours(Head), Ours(Left), Ours(Right));
        _client.Step(new PlayerInput((sbyte)(127 * stick.X), (sbyte)(127 * stick.Y), yaw, pitch, PlayerButtons.None));
    }

    public override void _Process(double delta)
    {
        _client.Frame((float)Engine.GetPhysicsInterpolationFraction());
        GlobalPosition = Godots(_client.Me.Body).Origin;
        foreach (var puppet in _others.Values)
            puppet.Visible = false;
        foreach (ref readonly var other in _client.Others)
        {
            if (!_others.TryGetValue(other.Id, out var puppet))
                AddSibling(_others[other.Id] = puppet = Puppet.Instantiate<Node3D>());
            (puppet.Visible, puppet.GlobalTransform) = (true, Godots(other.Head));
        }
    }

    // Forward is -z in Godot and +z in the SDK.
    private static Placement Ours(Node3D node)
    {
        var (place, turn) = (node.GlobalPosition, node.GlobalBasis.GetRotationQuaternion());
        return new Placement(new(place.X, place.Y, -place.Z), new(-turn.X, -turn.Y, turn.Z, turn.W));
    }

    private static Transform3D Godots(in Placement placement)
    {
        var (place, turn) = (placement.Position, placement.Rotation);
        return new Transform3D(new Basis(new Quaternion(-turn.X, -turn.Y, turn.Z, turn.W)), new Vector3(place.X, place.Y, -place.Z));
    }
}
