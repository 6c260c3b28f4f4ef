using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client;

/// <summary>Compares a client's game with what its world has recorded.</summary>
internal static class GameMatch
{
    private const int ListedMax = 3;

    /// <summary>Names what does not fit; null if everything does.</summary>
    public static string? Compare(GameDefinition game, GameAnswer world)
    {
        if (world.Game is null)
            return null;
        if (world.Game != game.Name)
            return DescribeOther(world.Game, game.Name);
        if (world.Content is null)
            return null;

        var recorded = world.Content.ToLookup(entry => (entry.Kind, entry.Number), entry => entry.Name);
        string[] differences =
        [
            .. from entry in game.ClientSchema
               let name = recorded[(entry.Kind, entry.Number)].FirstOrDefault()
               where name != entry.Name
               let there = name is null ? "missing" : $"'{name}'"
               select $"{entry.Kind} {entry.Number} is '{entry.Name}' in the client, but {there} in the world",
        ];
        var more = differences.Length > ListedMax ? $"; and {differences.Length - ListedMax} more" : "";
        return differences is [] ? null
            : $"This client's build of {game.Name} does not fit the world: {string.Join("; ", differences.Take(ListedMax))}{more}.";
    }

    public static string DescribeOther(string world, string client) =>
        $"The world runs the game {world}, but this client was built for {client}.";
}
