using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Play;

/// <summary>Remembers what each open action was meant to do, and words its result.</summary>
internal sealed class Answers(Offers offers)
{
    private readonly Dictionary<uint, (Request Request, string? Other)> _open = [];
    private uint _accessQuestion;
    private string? _accessProblem;

    /// <param name="number">The action's number.</param>
    /// <param name="request">What the page asked for.</param>
    /// <param name="other">The name of the trade partner, or of the owner of the target.</param>
    public void Expect(uint number, Request request, string? other) => _open[number] = (request, other);

    /// <summary>The action asks for access to the structure that the next one opens. Its result becomes part of that one's.</summary>
    public void ExpectAccess(uint number, Request request, string? owner) => Expect(_accessQuestion = number, request, owner);

    /// <summary>Returns the message for the page; null if there is none.</summary>
    public Answer? Take(in ActionResult result, Belongings own)
    {
        if (!_open.Remove(result.Number, out var open))
            throw new InvalidOperationException($"Action {result.Number} ({result.Kind}) was not expected.");

        var (action, game) = (open.Request as ActionRequest, open.Request as GameRequest);
        var text = result.Outcome switch
        {
            ActionOutcome.Done => DescribeDone(result, action, own),
            ActionOutcome.Refused => Lack(result, action, own) ?? Refusals.Explain(result.Kind, result.Refusal, open.Other),
            var outcome => Refusals.Explain(outcome),
        };
        if (result.Number == _accessQuestion)
        {
            _accessProblem = result.Refusal == ActionRefusal.Nothing ? null : text;
            return null;
        }

        return new Answer(game?.Label ?? game?.Name ?? LabelOf(result.Kind, action!), text, result.Outcome, result.Refusal)
        {
            Action = game?.Name,
            Body = $"{result.Body}",
            Contents = Views.Items(new Stock(result.Contents, result.ContentsBag)),
            AccessProblem = result.Number == _accessQuestion + 1 ? _accessProblem : null,
        };
    }

    private static string LabelOf(PlayerActionKind kind, ActionRequest action) => kind switch
    {
        _ when action.OnlyOpens => "Open",
        PlayerActionKind.Instruct => "Recipe",
        PlayerActionKind.PlacePiece => "Build",
        _ => $"{kind}".Replace("Piece", "", StringComparison.Ordinal),
    };

    private string DescribeDone(in ActionResult result, ActionRequest? action, Belongings own)
    {
        var gained = new Stock(result.Gained, result.GainedBag);
        return result.Kind switch
        {
            PlayerActionKind.Trade => offers.Complete(action!.ToTrade(), result.Spent > 0 || !gained.IsEmpty, own),
            _ when !gained.IsEmpty => $"gained {own.List(gained)}",
            PlayerActionKind.Strike or PlayerActionKind.StrikePiece when result.Spent == 0 => "it is destroyed",
            PlayerActionKind.Strike or PlayerActionKind.StrikePiece or PlayerActionKind.Mend or PlayerActionKind.MendPiece =>
                $"the damage is {result.Spent}",
            PlayerActionKind.Store => $"stored {result.Spent}",
            _ => "done",
        };
    }

    // What exactly the player lacks, if that is the cause.
    private static string? Lack(in ActionResult result, ActionRequest? action, Belongings own) =>
        action is null || result.Refusal is not (ActionRefusal.NotCarried or ActionRefusal.Unlearned or ActionRefusal.Inexperienced) ? null
        : result.Kind switch
        {
            PlayerActionKind.Craft or PlayerActionKind.Instruct when own.Content.FindRecipe(action.Number) is { } recipe =>
                own.ProblemOf(recipe),
            PlayerActionKind.Learn when own.Content.FindTechnology(action.Number) is { } technology => own.ProblemOf(technology),
            PlayerActionKind.Build when own.Content.FindStructure(action.Number) is { } kind => own.Lack(kind.Cost),
            PlayerActionKind.PlacePiece when own.Content.FindPiece((byte)action.Number) is { } kind => own.Lack(kind.Cost),
            PlayerActionKind.Trade => own.Lack(action.ToTrade().Given),
            _ => null,
        };
}

/// <summary>The message with an action's result.</summary>
internal sealed record Answer(string Label, string Text, ActionOutcome Outcome, ActionRefusal Refusal)
{
    public string Type { get; } = "result";

    /// <summary>The name of the game's action; null for a built-in one.</summary>
    public string? Action { get; init; }

    public required string Body { get; init; }

    public required Dictionary<int, uint> Contents { get; init; }

    /// <summary>Why the player may not take from the structure that it has opened.</summary>
    public string? AccessProblem { get; init; }
}
