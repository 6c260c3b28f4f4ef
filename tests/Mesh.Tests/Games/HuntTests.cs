using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>A player strikes a crawler west of the border at x = 0, leads it east, and flees to where crawlers leave players alone.</summary>
[Trait("Tier", "2")]
public sealed class HuntTests
{
    private const double Wilds = 160, Safe = 135;

    private EntityId? _crawler;

    [Fact]
    public void A_crawler_follows_a_player_to_another_server_and_both_keep_their_health_when_that_is_killed()
    {
        var mesh = new WholeMesh(
            seed: 2, servers: 4, game: MeshSimulator.For<Survival>().WithBot(-4, Wilds, Play).WithEntity(Crawlers.Type, -7, Wilds));
        var (before, after) = (default(Sight), default(Sight));

        Assert.Null(mesh.Run(13 * Timeline.Second, _ =>
        {
            mesh.Time.After(10 * Timeline.Second, () =>
            {
                before = Look();
                Assert.NotEqual(OwnerAt(-1), before.Server);
                mesh.Kill(mesh.Servers[before.Server], isReported: true, inTick: false, restartAfter: 3 * Timeline.Second);
            });
            mesh.Time.After(12 * Timeline.Second, () => after = Look());
        }));

        Assert.Equal((true, Fighting.FistDamage), (before!.IsCrawlerEast, before.CrawlerDamage));
        Assert.InRange(before.PlayerDamage, Crawlers.BiteDamage, Health.Full - 1);
        Assert.NotEqual(before.Server, after!.Server);
        Assert.Equal(before, after with { Server = before.Server });

        string OwnerAt(double x) => mesh.Map.Regions.Values.Single(region => region.Id.Contains(ThinWorld.Beside(x, Wilds))).Owner.Server;

        Sight Look()
        {
            var player = mesh.Players.Single(one => one.Bot is not null);
            var bot = player.Bot!;
            return new(player.Server!.Name, bot.Own<Health>().Damage, bot.Read<Health>(_crawler!.Value).Damage, IsCrawlerEast(bot));
        }
    }

    private static bool IsCrawlerEast(Bot bot) => bot.Nearest(Crawlers.Type)?.Place.RelativeTo(default).X > 2;

    private PlayerInput Play(Bot bot)
    {
        if (_crawler is null && bot.Own<Health>().Damage > 0 && bot.Nearest(Crawlers.Type) is { } biting)
        {
            _crawler = biting.Id;
            return default(PlayerInput) with { Action = bot.Perform(new Attack(), biting) };
        }

        if (_crawler is null || bot.Place.RelativeTo(default).Z < Safe)
            return default;

        return IsCrawlerEast(bot) ? bot.Towards(8, 0, runs: true) : bot.Towards(8, Wilds);
    }

    private sealed record Sight(string Server, int PlayerDamage, int CrawlerDamage, bool IsCrawlerEast);
}
