using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>Six players talk on a border, which two of them keep crossing. Two more are out of their range.</summary>
internal sealed class Talkers : IGame
{
    public static MeshSimulator Simulator()
    {
        var simulator = MeshSimulator.For<Talkers>()
            .WithBot(-2, 150, bot => Commute(bot, 150, ticks: 200))
            .WithBot(2, 153, bot => Commute(bot, 153, ticks: 130))
            .WithBot(3, 156, _ => default)
            .WithBot(-3, 156, _ => default)
            .WithBot(6, 147, _ => default)
            .WithBot(-6, 147, _ => default)
            .WithBot(2, 215, _ => default)
            .WithBot(-2, 215, _ => default);
        simulator.HasSpeakers = true;
        return simulator;
    }

    public void Define(GameBuilder game) => game
        .Stream(1, bytesPerSecond: 1000, metres: 25, nearest: 3)
        .Stream(2, bytesPerSecond: 500, metres: 25, nearest: 5, StreamKind.Tracking, framesPerSecond: 10);

    // They stop after the faults. A link's rate needs a few seconds on one server to recover, and until then it carries fewer speakers.
    private static PlayerInput Commute(Bot bot, double z, int ticks) =>
        bot.Tick > 1600 ? default : bot.Towards(bot.Tick / ticks % 2 == 0 ? 5 : -5, z);
}
