using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using static PlanetarySurvival.Mesh_Tests.Games.CookbookScenes;

namespace PlanetarySurvival.Mesh_Tests.Games;

/// <summary>What the public API of the simulator lets a game's test arrange and read.</summary>
public sealed class TestToolsTests
{
    private const double Yard = 150;
    private const long Week = 7 * 86_400_000L;

    [Fact]
    [Trait("Tier", "2")]
    public void Skipped_time_fires_a_timer_of_a_week() => MeshSimulator.For<Tools>()
        .WithBot(2, Yard, bot => Act(bot, _ => bot.Perform(new Wait())))
        .SkippingTime(TimeSpan.FromDays(8), after: TimeSpan.FromSeconds(6))
        .Sometimes("the timer fires", world => world.All<Notes>().Any(one => one.Value.Alarms > 0))
        .Run(seeds: 3);

    [Fact]
    [Trait("Tier", "2")]
    public void Only_a_friend_has_access() => MeshSimulator.For<Tools>()
        .WithBot(2, Yard, _ => default).WithStructure("storage", 2, Yard + 3)
        .WithBot(-2, Yard, Visit).WithBot(4, Yard, Visit)
        .WithFriend(owner: 0, friend: 1)
        .Always("the stranger has no access", world => !HasAccess(world, bot: 2))
        .Sometimes("the friend has access", world => HasAccess(world, bot: 1))
        .Run(seeds: 2);

    [Fact]
    public void A_bot_finds_players_across_a_border() => MeshSimulator.For<Tools>()
        .WithBot(1, Yard, bot => Act(bot, _ => bot.NearestPlayer() is { Metres: < 5 } other ? bot.Perform(new Greet(), other) : default))
        .WithBot(-1, Yard, bot => Act(bot, _ => bot.Find(MeshSimulator.IdOfBot(2)) is { } one ? bot.Perform(new Greet(), one) : default))
        .WithBot(-2, Yard + 2.5, _ => default)
        .Sometimes("each greets the next", world => world.All<Notes>().Count(one => one.Value.Greeted.Value == one.Id.Value + 1) == 2)
        .Run(seeds: 2);

    [Fact]
    public void A_census_has_the_terrain_with_its_edits() => MeshSimulator.For<Tools>()
        .WithBot(2, Yard, bot => Act(bot, _ => bot.Perform(new Heap())))
        .Always("other ground is natural", world => Math.Abs(world.GroundRaisedMetres(30, Yard)!.Value) < 0.2)
        .Sometimes("there is a heap", world => world.GroundRaisedMetres(2, Yard) > 5 && world.GroundAt(2, Yard)?.Material == Material.Stone)
        .Run(seeds: 2);

    private static PlayerInput Visit(Bot bot) => Act(bot, _ => bot.Perform(new Knock()));

    private static bool HasAccess(Census world, int bot) =>
        world.All<Notes>().Any(one => one.Id == MeshSimulator.IdOfBot(bot) && one.Value.HasAccess);

    private sealed class Tools : IGame
    {
        public void Define(GameBuilder game)
        {
            game.Players.With<Notes>();
            game.OnAction<Wait>((c, _) => c.Post(c.Self, new Alarm(), at: c.Now + Week));
            game.OnMessage<Alarm, Notes>((_, _, ref notes) => notes.Alarms++);
            game.OnAction<Knock>((c, _) => c.Get<Notes>().HasAccess = c.StructuresNear(10) is [var storage] && c.HasAccess(storage));
            game.OnAction<Greet>((c, _) => c.Get<Notes>().Greeted = c.Target);
            game.OnAction<Heap>((c, _) =>
                c.Fill(c.Self.Place.Offset(0, 5 * WorldPosition.UnitsPerMetre, 0), 1, Material.Stone, default));
        }
    }

    [Component(1, Seen.BySelf)]
    private record struct Notes(EntityId Greeted, uint Alarms, bool HasAccess);

    [Message(1, MayExpire = true)]
    private record struct Alarm;

    [Action(1)]
    private record struct Wait;

    [Action(2)]
    private record struct Knock;

    [Action(3)]
    private record struct Greet;

    [Action(4)]
    private record struct Heap;
}
