using System.Numerics;
using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using Surroundings = PlanetarySurvival.Bots.Behaviours.Surroundings;

namespace PlanetarySurvival.Bots.Light;

/// <summary>
/// A player that costs its server as much as a real one, and its own process little. It uses the SDK's session and input handling, but reads only its own
/// state from a snapshot, and has no terrain and no prediction.
/// </summary>
public sealed class LightBot : IDisposable
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    private readonly string _name;
    private readonly ClientStatistics _statistics = new();
    private readonly InputRing _inputs = new();
    private readonly InputSender _sender;
    private readonly Session _session;
    private readonly TrackedMotion _tracked;
    private readonly IRoute _route;
    private Planet? _planet;
    private QuantisedPose _pose = QuantisedPose.Standing;
    private Vector3 _velocity;
    private ushort _yaw;
    private TimeSpan _failedAt;
    private RegionId _region;

    public LightBot(PlayerLogin login, GameClientOptions options, IRoute route, int seed)
    {
        _name = login.Name;
        _route = route;
        _tracked = new TrackedMotion((ulong)(uint)seed);
        _sender = new InputSender(_inputs);
        _session = new Session(new BackgroundRequests(login, options), options, _statistics, OnMessage);
        _session.Connect();
    }

    /// <summary>The name of the game that it asks to play; null for none.</summary>
    public string? Game { get; init; }

    /// <summary>Whether its server has accepted <see cref="Game"/>, so that the game's rules apply to it.</summary>
    public bool PlaysGame { get; private set; }

    /// <summary>Its position in the newest snapshot, in metres from the north pole.</summary>
    public Vector3 Feet { get; private set; }

    public PlayerId Player => _session.Player;

    /// <summary>
    /// How it would see itself after its newest input, from the north pole; null unless it plays. In place of prediction, it keeps the
    /// velocity of its newest snapshot.
    /// </summary>
    public AvatarView? Avatar
    {
        get
        {
            if (_session.State != ClientState.Playing || _planet is null)
                return null;

            var feet = Feet + _velocity * _inputs.Unapplied / ProtocolLimits.TickRate;
            var facing = Upright.Facing(WorldPosition.From(Surroundings.Pole(_planet), feet), _yaw);
            return AvatarView.Of(Player, new Placement(feet, facing), _pose);
        }
    }

    public bool InGame => _session.State is ClientState.Playing or ClientState.Waiting;

    public bool IsQueued => _session.QueuePosition is not null;

    public bool IsGone => _session.State is ClientState.Left or ClientState.Failed;

    public bool IsOnRoute => InGame && _route.IsReached;

    public long InputsApplied => _inputs.CountOffset + _inputs.Applied;

    /// <summary>Inputs that were acknowledged and then unknown, or that could not be resent.</summary>
    public long InputsLost => _inputs.SafeBroken + _inputs.Lost;

    public long Snapshots { get; private set; }

    public long Transfers => _statistics.Transfers;

    public InputGaps Gaps { get; } = new();

    public long Disconnects => _statistics.SessionsLost;

    public Task? PendingTicket => _session.PendingTicket;

    /// <summary>Runs one tick. Returns a message if the client lost its connection or gave up in it. After giving up it connects again.</summary>
    public string? Step(TimeSpan now)
    {
        var before = _session.State;
        _session.Receive(now);
        Gaps.Look(InputsApplied, _session.Server, _region, now);
        if (before == ClientState.Failed && now - _failedAt > PauseAfterFailure)
            _session.Connect();
        _session.Advance();
        if (_session.Acts && _route.Next(new Surroundings(Feet)).Input is var input && _inputs.TryAdd(input))
        {
            _pose = _tracked.Next(_velocity.Length());
            _yaw = input.Yaw;
        }

        if (_session is { Primary: { Connected: true } primary, State: not ClientState.Leaving })
            _sender.Send(primary, _pose);
        _session.Send();
        if (_session.State == before || _session.State is not (ClientState.Failed or ClientState.Reconnecting))
            return null;

        _failedAt = now;
        return $"{_name} {(IsGone ? "failed and is retrying:" : "lost its connection.")} {_session.Problem.Text}";
    }

    public void Leave()
    {
        if (!IsGone)
            _session.Leave();
    }

    public void Dispose() => _session.Dispose();

    // Terrain edits, components, chat and trade offers are acknowledged by the transport and not read.
    private void OnMessage(ServerConnection connection, ReadOnlySpan<byte> message)
    {
        switch (message.IsEmpty ? MessageKind.None : (MessageKind)message[0])
        {
            case MessageKind.Snapshot when _planet is { } planet && connection.World.TryReadOwn(message, out var snapshot):
                OnSnapshot(connection, snapshot, planet);
                break;
            case MessageKind.Welcome when Welcome.TryRead(message, out var welcome):
                if (Follow(connection, new Authority(welcome.PlayerEpoch, welcome.Region, welcome.RegionEpoch), welcomes: true, welcome.AppliedInput))
                    _planet ??= new Planet(welcome.PlanetSeed, (int)welcome.PlanetRadiusMetres);
                break;
            case MessageKind.StandbyOffer when StandbyOffer.TryRead(message, out var offer):
                _session.Offer(offer);
                break;
            case MessageKind.ComponentUpdates:
                PlaysGame = true;
                break;
            case MessageKind.Wait:
                _session.Wait(connection);
                break;
        }
    }

    private void OnSnapshot(ServerConnection connection, in Snapshot snapshot, Planet planet)
    {
        if (!Follow(connection, new Authority(snapshot.PlayerEpoch, snapshot.Region, snapshot.RegionEpoch), welcomes: false, snapshot.AppliedInput))
            return;

        var isNewest = snapshot.Tick > connection.Seen.Tick;
        connection.Seen = connection.Seen.With(snapshot.Tick);
        if (!isNewest)
            return;

        Snapshots++;
        _region = snapshot.Region;
        _inputs.Acknowledge(snapshot.AppliedInput, snapshot.SafeInput);
        Feet = WorldPosition.From(snapshot.Region.Origin, snapshot.Body.Position).RelativeTo(Surroundings.Pole(planet));
        _velocity = snapshot.Body.Velocity;
        _session.Play();
    }

    private bool Follow(ServerConnection connection, in Authority authority, bool welcomes, uint applied)
    {
        if (!_session.Believe(connection, authority, welcomes, out var tookOver))
            return false;

        if (tookOver)
        {
            _inputs.Resume(applied);
            Span<byte> noTerrain = stackalloc byte[GroundHeld.SizeMax];
            connection.Send(noTerrain[..GroundHeld.Write(noTerrain, [])], Delivery.Reliable);
            Span<byte> hello = stackalloc byte[GameHello.SizeMax];
            if (Game is not null)
                connection.Send(hello[..new GameHello(Game).Write(hello)], Delivery.Reliable);
        }

        return true;
    }
}
