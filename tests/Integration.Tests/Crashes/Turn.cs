namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>One hit of a run.</summary>
/// <param name="Trial">What is done.</param>
/// <param name="Choice">Not negative: says to which one, if several could be hit.</param>
/// <param name="Transfers">How many transfers the settled mesh completes before it.</param>
/// <param name="Calm">For benchmarks: how long the mesh is left alone around it, so that each pause belongs to one hit.</param>
internal sealed record Turn(Trial Trial, int Choice, int Transfers, TimeSpan Calm = default)
{
    public const int TransfersMax = 20;

    /// <summary>Whoever was restarted has had time to be given a region.</summary>
    public static readonly TimeSpan CalmMax = TimeSpan.FromSeconds(10);

    /// <summary>One kind after the other, for figures: after everything was killed all programs are cold for a minute.</summary>
    public static IReadOnlyList<Turn> InOrder(IReadOnlyList<Trial> trials, int rounds) =>
        [.. from trial in trials from round in Enumerable.Range(0, rounds) select new Turn(trial, round, Transfers: 0, CalmMax)];

    /// <summary>Every kind so many times, with order, victims and moments drawn from a seed.</summary>
    public static IReadOnlyList<Turn> AtRandom(int rounds, int seed)
    {
        var random = new Random(seed);
        Turn[] turns =
            [.. InOrder(Trial.Named("all"), rounds).Select(turn => new Turn(turn.Trial, random.Next(), 1 + random.Next(TransfersMax)))];
        random.Shuffle(turns);
        return turns;
    }

    /// <summary>The hits that tear journals, change the leader or resume a replaced owner, once each.</summary>
    public static IReadOnlyList<Turn> Short(int seed) =>
        [.. AtRandom(rounds: 1, seed).Where(turn => turn.Trial.Name is "kill-server" or "stop-server" or "kill-leader" or "kill-all")];
}
