using System.Numerics;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Rules;

// A player's movement factors and pushes. All calls of one transaction make one change of its Mobility.
internal sealed partial class Transaction
{
    private const int PushedPlayerBytesMax = ComponentBlock.PlayerBytesMax - ComponentBlock.HeaderSize - Mobility.ExtendedSize;

    private readonly int _playerBytes = game.Players.Components.Sum(component => ComponentBlock.HeaderSize + component.Size);
    private readonly MotionEffect _motion = new();

    public override void SetMovement(double speed, double jump)
    {
        var components = Player(nameof(SetMovement)).Game.Components;
        if (speed is not (>= 0 and <= 2) || jump is not (>= 0 and <= 2))
            throw Exceeded($"sets the movement factors {speed} and {jump}: the limits are 0 and 2");

        _motion.Factors = (_motion.Factors ?? Mobility.In(components).Factors) with { SpeedPercent = Percent(speed), JumpPercent = Percent(jump) };
    }

    public override void SetMovement(double speed, double jump, double jetpack)
    {
        SetMovement(speed, jump);
        if (jetpack is not (>= 0 and <= 2))
            throw Exceeded($"sets the jetpack factor {jetpack}: the limits are 0 and 2");

        var percent = Percent(jetpack);
        if (percent != 0 && percent != _motion.Factors!.Value.JetpackPercent)
            RequireMobilityExtension("jetpack factors");
        _motion.Factors = _motion.Factors!.Value with { JetpackPercent = percent };
    }

    private static sbyte Percent(double factor) => (sbyte)Math.Round(100 * factor - 100);

    private void PushPlayer(Vector3 metresPerSecond)
    {
        Count();

        // A unit vector times the limit may be a rounding error longer.
        if (metresPerSecond.Length() is not <= (float)Propulsion.SpeedMetresPerSecondMax + 0.001f)
            throw Exceeded($"pushes a player by {metresPerSecond} m/s: the limit is {Propulsion.SpeedMetresPerSecondMax} m/s");

        RequireMobilityExtension("pushes of players");
        _motion.Push += metresPerSecond;
    }

    // Judged by the declared size, so that the outcome does not depend on what a player's components hold at the moment.
    private void RequireMobilityExtension(string feature)
    {
        if (_playerBytes > PushedPlayerBytesMax)
            throw Exceeded($"uses {feature}, but players' components take {_playerBytes} bytes: the limit is then {PushedPlayerBytesMax}");
    }

    private sealed class MotionEffect : Effect
    {
        public MovementFactors? Factors { get; set; }

        public Vector3 Push { get; set; }

        /// <summary>Where the player is teleported.</summary>
        public Teleport? Destination { get; set; }

        /// <summary>The walker's last order, if it got any. One without a goal ends the route.</summary>
        public (DoubleVector? Goal, double MetresPerSecond)? Walk { get; set; }

        public override void Reset() => (Factors, Push, Destination, Walk) = (null, default, null, null);

        public override void Check(Transaction run)
        {
            if (run._player is null || (Factors is null && Push == Vector3.Zero && Destination is null))
                return;

            var input = run._player.Inputs.Applied;
            var before = Mobility.In(run._components.Block);
            var after = before.ChangedTo(Factors ?? before.Factors, input, PlayerPush.Of(Push, input));

            // Otherwise the blow that kills a player would knock it back where it respawns.
            if (Destination is not null)
                after = after.WithoutPushes();
            if (after != before)
                run._components.SetReserved(after.Replace(run._components.Block, stackalloc byte[Mobility.ExtendedSize]));
        }

        public override void Commit(Transaction run)
        {
            if (Walk is null || run._tally.Despawned > 0 || run._region.Entities.Game.Find(run._entity.Body.Id) is not { } walker)
                return;

            if (Walk is ({ } goal, var metresPerSecond))
                (walker.Route ??= new Route()).Order(goal, metresPerSecond, run._region.Context.Tick);
            else
                walker.Route?.End();
        }
    }
}
