using PlanetarySurvival.Gateway.Admission;

namespace PlanetarySurvival.Gateway.Rankings;

/// <summary>Who is ahead.</summary>
internal static class RankingsSetup
{
    public static void AddRankings(this WebApplicationBuilder builder) => builder.Services.AddSingleton<Leaderboard>();

    public static void MapRankings(this WebApplication app) =>
        app.MapGet("/v1/leaderboard", ShowAsync).RequireAuthorization(AdmissionSetup.LocalDevelopmentOrToken)
            .WithSummary("List the players with the most experience").WithDescription($"'top' is the number of players, at most {Leaderboard.TopMax}.")
            .Produces<LeaderboardReply>().ProducesProblem(StatusCodes.Status400BadRequest);

    private static async Task<IResult> ShowAsync(Leaderboard leaderboard, string top = "10")
    {
        if (!int.TryParse(top, out var count) || count is < 1 or > Leaderboard.TopMax)
            return Problems.Bad($"'top' must be 1 to {Leaderboard.TopMax}.");

        var players = await leaderboard.ReadAsync();
        return Results.Json(new LeaderboardReply(players.Take(count)));
    }
}

/// <summary>The players with the most experience, highest first.</summary>
internal sealed record LeaderboardReply(IEnumerable<RankedPlayer> Players);

/// <summary>A player's name and total experience.</summary>
internal sealed record RankedPlayer(string Name, long Experience);
