using PlanetarySurvival.GameServer.Storage;

namespace PlanetarySurvival.Simulator;

/// <summary>The mistakes that a game's declarations show, without running it. Each finding says what to change.</summary>
internal static class GameReview
{
    public static IEnumerable<string> Findings(GameDefinition game, GameDefinition? previous) =>
        ForgottenRefunds(game).Concat(previous is null ? [] : Changes(game, previous));

    private static IEnumerable<string> ForgottenRefunds(GameDefinition game) =>
        from message in game.Handlers.Select(handler => handler.Event).OfType<Layout>().Distinct()
        where message is { Role: Layout.Roles.Message, MayExpire: false } && game.UndeliveredOf(message.Number) is null
        select $"Whatever {message.Name} stands for is lost if it is not delivered. Add game.OnUndelivered<{message.Name}>(…), " +
            $"or declare [Message({message.Number}, MayExpire = true)] if nothing is lost.";

    // As a server that starts on the previous build's world.
    private static IEnumerable<string> Changes(GameDefinition game, GameDefinition previous)
    {
        var change = new ContentChange(game.Content, ContentId.NamesIn(previous), game);
        var removed =
            from entry in change.Removed
            where entry.Key is { IsInFile: true } or { Kind: "entity type" or Layout.Roles.Message }
            select $"The previous build has {entry.Key} '{entry.Value}', and a server refuses a world that still uses it. " +
                "Keep it declared.";
        return [.. change.Conflicts(), .. change.ChangedMembers().Concat(change.AbandonedComponents()).Select(one => one.Text), .. removed];
    }
}
