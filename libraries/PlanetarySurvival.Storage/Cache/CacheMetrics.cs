using System.Diagnostics.Metrics;
using StackExchange.Redis;

namespace PlanetarySurvival.Storage;

/// <summary>Whether asking Redis was worth it.</summary>
internal sealed class CacheMetrics
{
    private static readonly KeyValuePair<string, object?>[] Answers =
        [.. Enum.GetValues<CacheAnswer>().Select(answer => KeyValuePair.Create("answer", (object?)$"{answer}".ToLowerInvariant()))];

    private readonly long[] _counts = new long[Answers.Length];

    public CacheMetrics(IMeterFactory meters) => meters.Create("PlanetarySurvival.Cache").CreateObservableCounter(
        "cache_questions_total", () => Answers.Select((answer, i) => new Measurement<long>(Volatile.Read(ref _counts[i]), answer)),
        description: "Redis requests, by result.");

    /// <summary>Redis has answered this.</summary>
    public T Answered<T>(T answer)
    {
        Count(answer switch
        {
            RedisValue { IsNull: true } or Array { Length: 0 } => CacheAnswer.Missing,
            RedisValue or Array => CacheAnswer.Found,
            _ => CacheAnswer.Done,
        });
        return answer;
    }

    /// <summary>Redis has not answered, or not soon: this is gone on with.</summary>
    public T Unanswered<T>(T otherwise)
    {
        Count(CacheAnswer.None);
        return otherwise;
    }

    private void Count(CacheAnswer answer) => Interlocked.Increment(ref _counts[(int)answer]);
}

/// <summary>The label <c>answer</c> of <c>cache_questions_total</c>.</summary>
internal enum CacheAnswer
{
    /// <summary>It had what was looked for.</summary>
    Found,

    /// <summary>It did not have it.</summary>
    Missing,

    /// <summary>It did something, such as to take a token from a bucket.</summary>
    Done,

    /// <summary>It is away or slow; whoever asked went on without.</summary>
    None,
}
