using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Game.Tests;

public sealed class GameDefinitionTests
{
    private static readonly Dictionary<string, Action<GameBuilder>> Mistakes = new()
    {
        ["Unmarked needs exactly one of the attributes"] = game => game.Players.With<Unmarked>(),
        ["Wave cannot be used as component: it is marked as action"] = game => game.Players.With<Wave>(),
        ["Mana and Rage are both component 1"] = game => game.Players.With<Mana>().With<Rage>(),
        ["are both component 1"] = game => (_, _) = (game.Players.With<Mana>(), game.Walker(1, "wolf").With<Rage>()),
        ["Aim has 68 bytes: the limit is 64"] = game => game.OnAction<Aim>((_, _) => { }),
        ["Forward cannot have the address To"] = game => game.OnAction<Forward>((_, _) => { }),
        ["Mana is component 1, but that number is retired"] = game => game.Retire(1).Players.With<Mana>(),
        ["needs a type With<Prose>(), and none With<Mana>()"] = game => game.Replaces<Mana, Prose>((_, ref _) => { }),
        ["'wolf' cannot be held"] = game => game.Walker(1, "wolf").CanBeHeld(),
        ["the limit is 100"] = game => game.Rigid(1, "book", BodyShape.Sphere(0.1f), 1).With<Prose>().CanBeHeld(),
        ["the limit is 58"] = game => game.Walker(1, "mule").With<Prose>().HoldsItems(32),
        ["'smelter' cannot have HoldsItems"] = game => game.Structure("smelter").HoldsItems(1),
        ["Dated cannot store its field At of type DateTime"] = game => game.Players.With<Dated>(),
        ["Maybe cannot store its field Value"] = game => game.Players.With<Maybe>(),
        ["Every<Mana> would never run"] = game => game.Every<Mana>(1, (_, ref _) => { }),
        ["Every<Mana> has 0 ticks: expected 1 or more"] = game => game.Every<Mana>(0, (_, ref _) => { }),
        ["OnAction<Wave> and OnAction<Wave> #2 handle the same action"] = game => game.OnAction<Wave>((_, _) => { }).OnAction<Wave>((_, _) => { }),
        ["Seen.BySelf is only for players"] = game => game.Walker(1, "wolf").With<Mana>(),
        ["1 'wolf' and 1 'bear' share a number or name"] = game => (_, _) = (game.Walker(1, "wolf"), game.Walker(1, "bear")),
        ["'moon' needs half extents of 0.05 to 2 m, or a radius of up to 1 m"] = game => game.Static(1, "moon", BodyShape.Sphere(100)),
        ["The content has no structure 'castle'"] = game => game.Structure("castle"),
        ["needs one <EmbeddedResource Include=\"items.json\" />"] = game => game.Content("items.json"),
    };

    public static TheoryData<string> Messages => [.. Mistakes.Keys];

    [Theory]
    [MemberData(nameof(Messages))]
    public void A_mistake_is_refused_by_name(string message) =>
        Assert.Contains(message, Assert.Throws<InvalidOperationException>(() => new GameDefinition(new InlineGame(Mistakes[message]))).Message);

    private record struct Unmarked;

    [Component(1, Seen.BySelf)]
    private record struct Mana(int Points);

    [Component(1, Seen.Nearby)]
    private record struct Rage(int Points);

    [Component(2, Seen.Never)]
    private record struct Dated(DateTime At);

    [Component(3, Seen.Never)]
    private record struct Maybe(int? Value);

    [Action(1)]
    private record struct Wave;

    [Action(2)]
    private record struct Aim(float X, float Y, ShortText Cry);

    [Action(3)]
    private record struct Forward(EntityAddress To);

    [Component(4, Seen.Never)]
    private record struct Prose(ShortText First, ShortText Second);
}
