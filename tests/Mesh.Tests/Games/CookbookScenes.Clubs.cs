using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Samples.Cookbook;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>Two bots that club each other across the region boundary at x = 0.</summary>
internal static class ClubScene
{
    private const double Ring = -180;

    public static MeshSimulator Brawl(MeshSimulator simulator) => simulator
        .WithBot(-1, Ring, bot => Fight(bot, rival: 1), ("boots", 1))
        .WithBot(1, Ring, bot => Fight(bot, rival: -1))
        .Always("each blow is pending or taken at most once", world =>
            world.All<Brawler>().Sum(one => (long)one.Value.BlowsDealt - one.Value.BlowsTaken) >= world.Pending<Blow>().Count())
        .Sometimes("both brawlers are hit", world => world.All<Brawler>().Count(one => one.Value.BlowsTaken > 0) == 2)
        .Sometimes("a brawler is knocked out of the ring", world => world.All<Brawler>().Any(
            one => one.Value.BlowsTaken > 0 && Math.Abs(world.PlaceOf(one.Id)?.RelativeTo(default).X ?? 0) > 4));

    // Each walks back to its own side of the boundary, and swings whenever it can.
    private static PlayerInput Fight(Bot bot, int rival)
    {
        var isHome = Math.Abs(bot.Place.RelativeTo(default).X + rival) < 1;
        var input = isHome ? default : bot.Towards(-rival, Ring);
        var swings = bot.Tick % 20 == (rival > 0 ? 0 : 10);
        return swings ? input with { Action = bot.Perform(new Swing(), new PlayerId((ulong)((long)bot.Id.Value + rival))) } : input;
    }
}
