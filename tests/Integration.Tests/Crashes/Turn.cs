namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>One hit of a run.</summary>
/// <param name="Trial">What is done.</param>
/// <param name="Choice">Not negative: says to which one, if several could be hit.</param>
/// <param name="Calm">How long the mesh is left alone before it, once all regions have their backups again.</param>
internal sealed record Turn(Trial Trial, int Choice, TimeSpan Calm)
{
    /// <summary>Whoever was restarted has had time to be given a region.</summary>
    public static readonly TimeSpan CalmMax = TimeSpan.FromSeconds(10);

    /// <summary>One kind after the other, for figures: after everything was killed all programs are cold for a minute.</summary>
    public static IReadOnlyList<Turn> InOrder(IReadOnlyList<Trial> trials, int rounds) =>
        [.. from trial in trials from round in Enumerable.Range(0, rounds) select new Turn(trial, round, CalmMax)];

    /// <summary>Every kind so many times, with order, victims and moments drawn from a seed.</summary>
    public static IReadOnlyList<Turn> AtRandom(int rounds, int seed)
    {
        var random = new Random(seed);
        Turn[] turns = [.. InOrder(Trial.Named("all"), rounds).Select(turn => new Turn(turn.Trial, random.Next(), random.NextDouble() * CalmMax))];
        random.Shuffle(turns);
        return turns;
    }

    /// <summary>The hits that tear journals or change the leader, once each.</summary>
    public static IReadOnlyList<Turn> Short(int seed) =>
        [.. AtRandom(rounds: 1, seed).Where(turn => turn.Trial.Name is "kill-server" or "kill-leader" or "kill-all")];
}
