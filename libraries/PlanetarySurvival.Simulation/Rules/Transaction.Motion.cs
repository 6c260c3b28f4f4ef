using System.Numerics;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Simulation.Rules;

// A player's movement factors and pushes. All calls of one transaction make one change of its Mobility.
internal sealed partial class Transaction
{
    private const int PushedPlayerBytesMax = ComponentBlock.PlayerBytesMax - ComponentBlock.HeaderSize - Mobility.ExtendedSize;

    private readonly int _playerBytes = game.Players.Components.Sum(component => ComponentBlock.HeaderSize + component.Size);
    private MovementFactors? _factors;
    private Vector3 _push;

    public override void SetMovement(double speed, double jump)
    {
        var components = Player(nameof(SetMovement)).Game.Components;
        if (speed is not (>= 0 and <= 2) || jump is not (>= 0 and <= 2))
            throw Exceeded($"sets the movement factors {speed} and {jump}: the limits are 0 and 2");

        _factors = (_factors ?? Mobility.In(components).Factors) with { SpeedPercent = Percent(speed), JumpPercent = Percent(jump) };
    }

    public override void SetMovement(double speed, double jump, double jetpack)
    {
        SetMovement(speed, jump);
        if (jetpack is not (>= 0 and <= 2))
            throw Exceeded($"sets the jetpack factor {jetpack}: the limits are 0 and 2");

        var percent = Percent(jetpack);
        if (percent != 0 && percent != _factors!.Value.JetpackPercent)
            RequireMobilityExtension("jetpack factors");
        _factors = _factors!.Value with { JetpackPercent = percent };
    }

    private static sbyte Percent(double factor) => (sbyte)Math.Round(100 * factor - 100);

    private void PushPlayer(Vector3 metresPerSecond)
    {
        Count();

        // A unit vector times the limit may be a rounding error longer.
        if (metresPerSecond.Length() is not <= (float)Propulsion.SpeedMetresPerSecondMax + 0.001f)
            throw Exceeded($"pushes a player by {metresPerSecond} m/s: the limit is {Propulsion.SpeedMetresPerSecondMax} m/s");

        RequireMobilityExtension("pushes of players");
        _push += metresPerSecond;
    }

    // Judged by the declared size, so that the outcome does not depend on what a player's components hold at the moment.
    private void RequireMobilityExtension(string feature)
    {
        if (_playerBytes > PushedPlayerBytesMax)
            throw Exceeded($"uses {feature}, but players' components take {_playerBytes} bytes: the limit is then {PushedPlayerBytesMax}");
    }

    private void BeginMotion()
    {
        _factors = null;
        _push = Vector3.Zero;
    }

    private void CloseMotion()
    {
        if (_player is null || (_factors is null && _push == Vector3.Zero && _destination is null))
            return;

        var input = _player.Inputs.Applied;
        var before = Mobility.In(_components.Block);
        var after = before.ChangedTo(_factors ?? before.Factors, input, PlayerPush.Of(_push, input));

        // Otherwise the blow that kills a player would knock it back where it respawns.
        if (_destination is not null)
            after = after.WithoutPushes();
        if (after != before)
            _components.SetReserved(after.Replace(_components.Block, stackalloc byte[Mobility.ExtendedSize]));
    }
}
