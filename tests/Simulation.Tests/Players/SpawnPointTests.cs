using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Tests.Players;

public sealed class SpawnPointTests
{
    private static readonly Planet Planet = new(7, 8000);
    private static readonly PlayerId Player = new(5);

    [Fact]
    public void New_players_are_spread_over_the_surface_around_all_points()
    {
        var options = new SimulationOptions { SpawnPoints = ["0,1,0", "0,-8000,0", "9000,0,0"] };
        WorldPosition[] points = [WorldPosition.FromMetres(0, 8000, 0), WorldPosition.FromMetres(0, -8000, 0), WorldPosition.FromMetres(8000, 0, 0)];

        var places = Enumerable.Range(1, 300).Select(id => options.SpawnPlace(Planet, new PlayerId((ulong)id))).ToArray();

        Assert.Equal(300, places.Distinct().Count());
        Assert.All(places, place => Assert.InRange(place.DistanceMetres(Planet.Surface(place)), 0, 0.1));
        var counts = points.Select(point => places.Count(place => place.DistanceMetres(Planet.Surface(point)) < 100)).ToArray();
        Assert.Equal(300, counts.Sum());
        Assert.All(counts, count => Assert.InRange(count, 75, 125));
    }

    [Fact]
    public void Without_points_players_spawn_at_the_north_pole() => Assert.Equal(Planet.SpawnPlace(Player), new SimulationOptions().SpawnPlace(Planet, Player));

    [Theory]
    [InlineData(" 100, -8000.0, 0\r\n")]
    [InlineData("[100,-8e3,0]")]
    [InlineData("(100 -8000 0)")]
    public void A_pasted_point_means_the_same_as_a_clean_one(string text) => Assert.Equal(
        new SimulationOptions { SpawnPoints = ["100,-8000,0"] }.SpawnPlace(Planet, Player),
        new SimulationOptions { SpawnPoints = [text] }.SpawnPlace(Planet, Player));

    [Theory]
    [InlineData("")]
    [InlineData("0,0,0")]
    [InlineData("48.1,11.6")]
    [InlineData("1,5 8000 0")]
    [InlineData("NaN,1,0")]
    [InlineData("1e30,0,0")]
    [InlineData("north")]
    public void An_invalid_point_is_refused_by_name(string text)
    {
        var options = new SimulationOptions { SpawnPoints = ["0,8000,0", text] };

        var problem = Assert.Single(options.Validate(new ValidationContext(options))).ErrorMessage;

        Assert.StartsWith($"Simulation:SpawnPoints has \"{text}\".", problem, StringComparison.Ordinal);
    }
}
