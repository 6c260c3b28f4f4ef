using System.Numerics;
using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Client;

// What happens in a step, in the order in which it happens: messages are taken in, the input is made, everything is sent, the game is told.
public sealed partial class GameClient
{
    private const float CorrectionMetresMin = 0.001f;
    private const float TeleportMetresMin = 0.1f;

    // In one step; no server passes on more.
    private const int OffersMax = 64;

    // A sweep removes the entities that only a former server has shown. The first one waits until the new server has shown all of its own.
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FirstSweepDelay = TimeSpan.FromSeconds(2);

    private static readonly ClientProblem InputsNotSafe =
        new(ProblemReason.InputsNotSafe, "Too many inputs are waiting for a server to confirm them as durable.");

    private static double Ticks(TimeSpan time) => time.TotalSeconds * ProtocolLimits.TickRate;

    /// <summary>The simulator calls it before a step, so that its players choose their input by the newest state.</summary>
    internal void Receive()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        _clock.Step();
        _session.Receive(_clock.Now);
        if (_clock.Slept > TimeSpan.Zero)
            _session.Wake(_clock.Slept);
        _session.Advance();
        if (State != ClientState.Playing)
            return;

        _names.Poll(_clock.Now);
        _worldGame.Poll(_clock.Now);
    }

    private void OnMessage(ServerConnection connection, ReadOnlySpan<byte> message)
    {
        var malformed = Statistics.Malformed;
        switch (message.IsEmpty ? MessageKind.None : (MessageKind)message[0])
        {
            case MessageKind.Snapshot when TryRead(connection.World, message, out var snapshot, out var frames):
                if (!frames.IsEmpty)
                    _heard.Hear(frames, snapshot.Tick, connection.Speakers, _clock.Now);
                Observer?.OnSnapshotRead(connection, snapshot);
                OnSnapshot(connection, snapshot);
                break;
            case MessageKind.Welcome when Welcome.TryRead(message, out var welcome) && welcome.Player == Player:
                OnWelcome(connection, welcome);
                break;
            case MessageKind.StandbyOffer when StandbyOffer.TryRead(message, out var offer) && offer is { Port: > 0, Host.Length: > 0 }:
                _session.Offer(offer);
                break;
            case MessageKind.Wait when message.Length == 1:
                _session.Wait(connection);
                break;
            case MessageKind.ActionAnswer when ActionAnswer.TryRead(message, out var answer):
                _actions.Answer(answer, connection, isPrimary: connection == _session.Primary);
                break;
            case MessageKind.GroundDelta when GroundDelta.TryRead(message, out var delta):
                OnGround(connection, delta);
                break;
            case MessageKind.ChatLine when ChatLine.TryRead(message, out var line):
                if (connection == _session.Primary)
                    _chat.Hear(line, _clock.Now);
                break;
            case MessageKind.NumberedLine when NumberedLine.TryRead(message, out var line):
                _chat.Hear(line, _clock.Now);
                break;
            case MessageKind.ReportAnswer when ReportAnswer.TryRead(message, out var answer):
                _report.Answer(answer);
                break;
            case MessageKind.ServerTime when ServerTime.TryRead(message, out var time):
                _worldClock.Hear(time, _clock.Now, Network.RoundTrip);
                break;
            case MessageKind.PlantedKinds when PlantedKinds.TryRead(message, out var planted):
                if (connection == _session.Primary)
                    OnPlanted(planted.Kinds);
                break;
            case MessageKind.ComponentUpdates:
                if (connection == _session.Primary)
                    OnComponents(message);
                break;
            case MessageKind.StructureUpdates when StructureUpdates.TryRead(message, out var number, out var entries):
                OnStructures(connection, number, entries);
                break;
            case MessageKind.TradeOffer when TradeOffer.TryRead(message, out var offer):
                if (connection == _session.Primary && _offers.Count < OffersMax)
                    _offers.Enqueue(offer);
                break;
            default:
                Statistics.Malformed++;
                break;
        }

        Observer?.OnMessage(connection, message, isMalformed: Statistics.Malformed > malformed);
    }

    private bool TryRead(SeenWorld world, ReadOnlySpan<byte> message, out Snapshot own, out ReadOnlySpan<byte> frames)
    {
        frames = default;
        return _seesOthers ? world.TryRead(message, out own, out frames) : world.TryReadOwn(message, out own);
    }

    private void OnWelcome(ServerConnection connection, in Welcome welcome)
    {
        var authority = new Authority(welcome.PlayerEpoch, welcome.Region, welcome.RegionEpoch);
        if (!_session.Believe(connection, authority, welcomes: true, out var tookOver))
            return;

        var own = _session.OwnPlanet;
        if (Planet is null || Planet.Key != (own?.Key ?? 0) || Planet.Seed != welcome.PlanetSeed ||
            Planet.RadiusMetres != (int)welcome.PlanetRadiusMetres)
        {
            Field = _openGround(own ?? new Planet(welcome.PlanetSeed, (int)welcome.PlanetRadiusMetres));
            _surroundings.Obstacles = new Obstacles(Field, _surroundings.Structures);
            _ground.Clear();
            OpenScenery(planted: 0);
        }

        _chat.Follow();
        _actions.Resume(welcome.AppliedInput, connection);

        // A server that has given the player up sends no terrain until it is told again, even if no other has taken over meanwhile.
        if (!tookOver)
            TellTerrain();
        else
            GoOnFrom(new(0, welcome.Region, welcome.RegionEpoch, welcome.PlayerEpoch, welcome.AppliedInput, 0, default, default));
    }

    private void OnSnapshot(ServerConnection connection, in Snapshot snapshot)
    {
        // Before the first welcome the planet is not known, and a snapshot says nothing.
        if (Field is null)
            return;

        if (snapshot.AppliedInput > InputRing.SequenceMax)
        {
            Statistics.Malformed++;
            return;
        }

        var authority = new Authority(snapshot.PlayerEpoch, snapshot.Region, snapshot.RegionEpoch);
        if (!_session.Believe(connection, authority, welcomes: false, out var tookOver))
            return;

        var isNewest = snapshot.Tick > connection.Seen.Tick;
        if (tookOver || (isNewest && snapshot.AppliedInput < _inputs.Applied))
            _actions.Resume(snapshot.AppliedInput, connection);

        // The same server may have recovered the player from before the first input of this client, and would wait for the gap for ever.
        if (tookOver || (isNewest && snapshot.AppliedInput + 1 < _inputs.Oldest))
            GoOnFrom(snapshot);
        connection.Seen = connection.Seen.With(snapshot.Tick);
        Hear(snapshot.Tick, connection.World);
        if (isNewest)
            Correct(snapshot);
        else
            Statistics.SnapshotsLate++;
    }

    private void OnGround(ServerConnection connection, in GroundDelta delta)
    {
        // Only the acting server knows what the client has of it.
        if (connection != _session.Primary || Field is null)
        {
            connection.MissedChunks.Add(delta.Chunk);
            return;
        }

        // A change that builds on an ignored update gives a state that no server has. It must not be listed under the server's stamp.
        if (!delta.IsChange)
            connection.MissedChunks.Remove(delta.Chunk);
        var stamp = connection.MissedChunks.Contains(delta.Chunk) ? GroundStamp.InDoubt : delta.Stamp;
        if (_ground.Take(new GroundDelta(delta.Chunk, stamp, delta.IsChange, delta.Delta), Field))
            _ownView.Correct(_predicted.PredictAgain(Field));
        else
            Statistics.Malformed++;
    }

    private void GoOnFrom(in Snapshot first)
    {
        var applied = first.AppliedInput;

        // A game's rules change the inventory without an input, so any inventory may come back.
        if (applied == 0 && IsGameActive)
            _acknowledged.Forget();
        else if (applied == 0)
            _acknowledged.Restart();

        var numbering = _inputs.CountOffset;
        _inputs.Resume(applied);
        if (_inputs.CountOffset != numbering)
        {
            _actions.GiveUp(all: false);
            _predicted.ForgetHistory();
        }

        _chat.Follow();
        _playback.Restart();
        _followedAt = _clock.Now;
        _sweepAt = _followedAt + FirstSweepDelay;
        _session.Primary!.HasSaidHello = false;
        TellTerrain();
        Observer?.OnFollowed(first, isRenumbered: _inputs.CountOffset != numbering);
    }

    private void TellTerrain()
    {
        // A server that does not know the game yet would send each chunk again without its pieces.
        SayHello();
        _session.Primary!.Send(_ground.Tell(Position, Field!), Delivery.Reliable);
    }

    private void Hear(uint tick, SeenWorld world)
    {
        var isBuilt = _surroundings.Hear(world, _playback.Arrived(tick, Ticks(_clock.Now)), PrimaryListsStructures);

        if (_clock.Now >= _sweepAt)
        {
            _sweepAt = _clock.Now + SweepInterval;
            ForgetUnlistedStructures();
            isBuilt |= _surroundings.KeepOnly(world.Avatars, world.Bodies);
            ForgetComponentsOutOfView();
        }

        if (isBuilt)
            _ownView.Correct(_predicted.PredictAgain(Field!));
    }

    private void Correct(in Snapshot snapshot)
    {
        if (!_predicted.IsKnown)
            Origin = WorldPosition.From(snapshot.Region.Origin, snapshot.Body.Position);

        Statistics.Snapshots++;
        _meter.CountSnapshot();
        _inputs.Acknowledge(snapshot.AppliedInput, snapshot.SafeInput);
        _acknowledged.Note(snapshot);
        _actions.Settle(_inputs.Safe, _clock.Now);
        if (HasChanged(snapshot.TeleportCount) && snapshot.TeleportCount > 0)
            _predicted.ExpectTeleport();
        var correction = _predicted.Correct(snapshot, Field!);
        Statistics.Count(correction.Length(), CorrectionMetresMin);
        ShowCorrection(correction, snapshot.TeleportCount);

        _chat.OnSnapshot(_clock.Now);
        _session.Play();
        if (_inputs.IsFull)
            _session.StandStill(InputsNotSafe);
        Observer?.OnSnapshotApplied(snapshot);
    }

    private bool HasChanged(byte? teleports) => teleports is not null && _teleportCount is not null && teleports != _teleportCount;

    private void ShowCorrection(Vector3 correction, byte? teleportCount)
    {
        var isFar = correction.Length() > Glide.MetresMax;

        // The count returns to 0 when a server loads the player anew, and when a failover undoes the first teleport.
        var isTeleport = isFar || (HasChanged(teleportCount) && (teleportCount > 0 || correction.Length() > TeleportMetresMin));

        // Snapshots have no count until the extension is agreed. A teleport among them that its length has revealed is not reported twice.
        _teleportCount = isFar ? teleportCount : teleportCount ?? _teleportCount;
        _wasTeleported |= isTeleport;
        if (isTeleport)
            _ownView.Cut();
        else
            _ownView.Correct(correction);
        if (isFar)
            _chat.Restart();
    }

    private bool Make(in PlayerInput input)
    {
        if (State is not (ClientState.Playing or ClientState.Waiting or ClientState.Reconnecting))
            return false;

        if (_session.Acts && _inputs.TryAdd(_components.Movement.Mark(_room.Steer(input, Position, Body.Flags))))
        {
            Turn(input.Yaw);
            var moved = _predicted.Predict(Field!);
            _ownView.Step(moved);
            _room.Step(moved);
            RefuseActionsWithoutGame();
            if (_actions.TryLeave(_inputs.Made, _session.Primary!, out var wish, IsGameActive))
            {
                _inputs.Attach(wish.From(Position), new ActionContext(Confined(Pose), wish.View, wish.Tail));
                _predicted.PredictAction();
            }
            else if (input.Action.Kind != PlayerActionKind.None)
            {
                _inputs.Attach(input.Action, new ActionContext(Confined(Pose), ViewOf(input.Action), default));
            }

            return true;
        }

        _ownView.Step(Vector3.Zero);
        _room.StandStill();
        Statistics.StepsStoodStill++;
        if (State == ClientState.Playing)
            _session.StandStill(InputsNotSafe);
        return false;
    }

    private WorldPosition InWorld(Vector3 place) => float.IsFinite(place.X + place.Y + place.Z)
        ? WorldPosition.From(Origin, place)
        : throw new ArgumentOutOfRangeException(nameof(place), $"The position must be finite, but is {place}.");

    private uint Act(in ActionWish wish)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var plays = State is ClientState.Playing or ClientState.Waiting or ClientState.Reconnecting;
        return _actions.Add(wish with { View = ViewOf(wish.From(Position)) }, plays);
    }

    // What the last frame showed, for the actions that have lag compensation.
    private ActionView ViewOf(in PlayerAction action) => action.Kind is PlayerActionKind.Take or PlayerActionKind.Game && _framedAt > 0
        ? _surroundings.Describe(new ActionView(_playback.Shown), GameAction.TargetOf(action), Me.Head, Me.Of(action.Hand))
        : default;

    private void Send(in QuantisedPose pose)
    {
        SayHello();
        TellStructures();
        _report.Send(_clock.Now);
        if (_session.Primary is { Connected: true } primary && State != ClientState.Leaving)
            _sender.Send(primary, Confined(pose), _clock.Now);

        _session.Send();
        _meter.Measure(_clock.Now, _session.Connections, _session.Primary);
        Statistics.Read(_session, _inputs, _acknowledged);
    }

    // Last of all, and what is told is taken off first: a handler may step on, leave or throw.
    private void Tell()
    {
        if (_stateTold != State)
        {
            _stateTold = State;
            if (State is ClientState.Left or ClientState.Failed)
                _actions.GiveUp(all: true);
            StateChanged?.Invoke(State);
        }

        if (_warningTold != Warning)
        {
            _warningTold = Warning;
            if (Warning.Reason != ProblemReason.None)
                (Warned ?? (warning => Console.Error.WriteLine(warning)))(Warning);
        }

        if (_wasTeleported)
        {
            _wasTeleported = false;
            var origin = Origin;
            Teleported?.Invoke();
            if (Origin != origin && !_isDisposed)
                Place(_framedAt, _framePart);
        }

        while (_actions.TryTakeResult(out var result))
            ActionAnswered?.Invoke(result);
        while (_ground.TryTakeChanged(out var chunk))
            GroundChanged?.Invoke(chunk);
        while (_chat.TryTakeHeard(out var line))
            Heard?.Invoke(line);
        while (_offers.TryDequeue(out var offer))
            TradeOffered?.Invoke(offer);
        if (_report.TryTakeResult(_clock.Now, hasLeft: State is ClientState.Left or ClientState.Failed, out var reported))
            ReportAnswered?.Invoke(reported);
    }
}
