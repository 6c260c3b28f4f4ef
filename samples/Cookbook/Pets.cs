using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(10, Seen.Never)]
public record struct Pet(PlayerId Owner, WorldPosition Reported);

/// <summary>A player's pet, and the last that it has heard from it.</summary>
[Component(11, Seen.BySelf)]
public record struct Keeper(EntityId Pet, EntityAddress Address, long ReportedAt);

[Action(6)]
public record struct Adopt;

/// <summary>An address finds an entity within 80 m, so a pet reports whenever it has moved 30 m.</summary>
[Message(6)]
public record struct Report(EntityAddress Pet, PlayerId Owner, long At);

[Message(7, MayExpire = true)]
public record struct Whistle(WorldPosition Place);

/// <summary>A pet walks after its owner. When it is out of sight, its owner calls it, from anywhere on the planet.</summary>
public static class Pets
{
    public static void Define(GameBuilder game)
    {
        game.Players.With<Keeper>();
        game.Walker(3, "pet").With<Pet>();
        game.OnAction<Adopt>(Tame);
        game.Every<Pet>(ticks: 9, Follow);
        game.OnMessage<Report, Keeper>((_, report, ref keeper) =>
            keeper = report.At < keeper.ReportedAt ? keeper : keeper with { Address = report.Pet, ReportedAt = report.At });
        game.OnUndelivered<Report>(Repeat);
        game.OnLoggedIn(Call);
        game.OnTeleported((c, _) => Call(c));
        game.Every<Keeper>(ticks: 180, (c, ref _) => Call(c));
        game.OnMessage<Whistle, Pet>((c, whistle, ref _) => c.Teleport(whistle.Place));
    }

    private static void Tame(GameContext c, Adopt _)
    {
        if (c.Get<Keeper>().Pet.IsNone)
            c.Get<Keeper>().Pet = c.Spawn("pet", c.Self.Place, new Pet(new PlayerId(c.Self.Id.Value), default));
        else
            c.Refuse(ActionRefusal.Full);
    }

    private static void Follow(GameContext c, ref Pet pet)
    {
        if (c.Find(pet.Owner) is { Metres: > 3 } owner)
            c.WalkTo(owner.Place, metresPerSecond: 6);
        else
            c.Stop();

        if (c.Self.Place.DistanceMetres(pet.Reported) < 30)
            return;

        pet.Reported = c.Self.Place;
        c.Post(pet.Owner, new Report(c.Self, pet.Owner, c.Now));
    }

    private static void Repeat(GameContext c, Report report)
    {
        if (c.Now - report.At < 60_000)
            c.Post(report.Owner, report);
    }

    private static void Call(GameContext c)
    {
        if (c.Get<Keeper>() is { Address.Id.IsNone: false } keeper && c.Find(keeper.Pet) is null)
            c.Post(keeper.Address, new Whistle(c.Self.Place));
    }
}
