using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>The player goes to the other side of the planet, which shows that pets and clans work at any distance.</summary>
[Action(1)]
public record struct Travel;

/// <summary>Ordinary rules of survival games, one in each file. They use only the public game API, and work together.</summary>
public sealed class CookbookGame : IGame
{
    public string Name => "Cookbook";

    /// <summary>Tests let time pass faster.</summary>
    public TimeSpan Hour { get; init; } = TimeSpan.FromHours(1);

    public TimeSpan Day { get; init; } = TimeSpan.FromDays(1);

    /// <summary>How long a claim may be abandoned before its post and its pieces begin to decay.</summary>
    public int ClaimGraceDays { get; init; } = Upkeep.GraceDays;

    public void Define(GameBuilder game)
    {
        game.Content("items.json");
        game.OnAction<Travel>((c, _) => c.Teleport(new WorldPosition(-c.Self.Place.X, -c.Self.Place.Y, -c.Self.Place.Z)));
        Claims.Define(game);
        Stalls.Define(game);
        Bows.Define(game);
        Signs.Define(game);
        Grenades.Define(game);
        Pets.Define(game);
        Clans.Define(game);
        Boots.Define(game);
        Throwing.Define(game);
        Pickaxes.Define(game);
        Auctions.Define(game, length: 2 * Hour);
        SupplyDrops.Define(game, period: Hour);
        Prospects.Define(game);
        Upkeep.Define(game, Day, ClaimGraceDays);
        Charges.Define(game);
        Parties.Define(game);
        Clubs.Define(game);
        BodyTracking.Define(game);
    }
}
