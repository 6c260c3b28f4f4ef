using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A game whose actions are refused with <see cref="ActionRefusal.Nothing"/> if they miss.</summary>
internal sealed class ShootingRange : IGame
{
    /// <summary>A melee weapon's reach.</summary>
    public const double StabMetres = 2;

    public static GameDefinition Game { get; } = GameDefinition.Of<ShootingRange>();

    public void Define(GameBuilder game)
    {
        game.Rigid(1, "ball", BodyShape.Sphere(0.15f), kilograms: 0.5f).CanBeHeld();
        game.OnAction<Shot>((c, shot) => Expect(c, c.RaycastAsSeen(new GameRay(c.Head.From, shot.Aim), 60)?.Entity.Id.IsPlayer == true));
        game.OnAction<PlainShot>((c, shot) => Expect(c, c.Raycast(new GameRay(c.Head.From, shot.Aim), 60)?.Entity.Id.IsPlayer == true));
        game.OnActionAsSeen<Stab>((c, _) => Expect(c, c.FindAsSeen(c.Target)?.Metres <= StabMetres));
        game.OnActionAsSeen<Point>((_, _) => { });
        game.OnAction<Touch>((_, _) => { });
        game.OnAction<Catch>((c, _) => c.Grab(c.ActingHand));
    }

    /// <summary>
    /// A player runs back and forth before a shooter, who aims at its middle as the SDK shows it. Returns the share of shots that hit.
    /// </summary>
    public static double Hits(
        int seed, NetworkConditions link, int shots, bool isAcrossBorder = false, bool isReleased = false, bool isPlain = false,
        Action<LinkRig, LinkPlayer>? prepare = null, double metres = 15)
    {
        using var rig = new LinkRig(Game, servers: isAcrossBorder ? 2 : 1);
        var x = isAcrossBorder ? 8 : 8 + metres;
        var runner = rig.AddExtra(GameRig.Beside(x - metres, 10));
        runner.Behaviour = input => new PlayerInput(0, 127, (ushort)(input / 200 % 2 * 32768), 0, PlayerButtons.Run);
        var shooter = rig.Join(GameRig.Beside(x, 17), link, seed, isReleased);
        var (client, random, results) = (shooter.Client, new Random(seed), new List<ActionResult>());
        client.ActionAnswered += results.Add;
        prepare?.Invoke(rig, shooter);
        rig.Run(5);
        for (var i = 0; i < shots; i++)
        {
            rig.Run(0.25 + 0.2 * random.NextDouble());
            var body = client.Others.ToArray().Concat(client.Crowd.ToArray()).Single(other => other.Id == runner.Id).Body;
            var aim = body.Position + Vector3.Transform(0.9f * Vector3.UnitY, body.Rotation) - client.Me.Head.Position;
            _ = isPlain ? client.Perform(new PlainShot(aim)) : client.Perform(new Shot(aim));
        }

        rig.RunUntil(() => results.Count == shots);
        return (double)results.Count(result => result.Outcome == ActionOutcome.Done) / shots;
    }

    private static void Expect(GameContext c, bool hasHit)
    {
        if (!hasHit)
            c.Refuse(ActionRefusal.Nothing);
    }

    [Action(1)]
    public record struct Shot(Vector3 Aim);

    [Action(2)]
    public record struct PlainShot(Vector3 Aim);

    [Action(3)]
    public record struct Stab;

    [Action(4)]
    public record struct Point;

    [Action(5)]
    public record struct Touch;

    [Action(6)]
    public record struct Catch;
}
