using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The last message of a connection: why the player does not play, and how to go on.</summary>
/// <param name="Text">For the player.</param>
/// <param name="Retry">Whether the page connects again by itself. Otherwise it offers that, and other names.</param>
internal sealed record Ending(string Text, bool Retry = false)
{
    public string Type { get; } = "end";

    /// <summary>The gateway has not created the account.</summary>
    public static Ending Of(GatewayException problem, string name) => problem switch
    {
        { Transient: true } => new(problem.Message, Retry: true),
        { Failure: GatewayFailure.Refused, Detail: { } rule } => new($"You cannot play as \"{name}\". {rule}"),
        _ => new(problem.Detail ?? problem.Message),
    };

    /// <summary>The client has given up.</summary>
    public static Ending Of(ClientProblem problem, string name) => problem.Reason switch
    {
        ProblemReason.WrongPassword => new($"The name {name} belongs to another player or browser. Choose another name."),
        ProblemReason.Banned => new($"{problem.Text.TrimEnd('.')}. Come back then, or ask the operators."),
        ProblemReason.PlayedElsewhere => new($"{name} now plays in another tab or on another device. Go on there, or play here again."),
        ProblemReason.Kicked => new("An operator has removed you from the game. You can try to play again."),
        ProblemReason.UpdateNeeded or ProblemReason.OtherGame => new($"{problem.Text} Start the Play program of that world's build."),
        _ => new(problem.Text),
    };
}
