using System.Globalization;

namespace PlanetarySurvival.Client.Links;

/// <summary>
/// What a simulated network does to the datagrams of one player. Rates and queues are set for each direction, and the rest applies to
/// both. Without anything set it does nothing.
/// </summary>
internal sealed record NetworkConditions
{
    /// <summary>The profiles by name. <c>tests/Bots/README.md</c> lists them with their sources.</summary>
    public static IReadOnlyDictionary<string, NetworkConditions> ByName { get; } = new Dictionary<string, NetworkConditions>
    {
        ["good"] = new(),
        ["home"] = new()
        {
            LossPercent = 0.4,
            LossRun = 3,
            Delay = Milliseconds(12),
            Jitter = Milliseconds(4),
            Up = Bottleneck.Shallow(10_000),
            Down = Bottleneck.Shallow(10_000),
        },
        ["wifi"] = new()
        {
            LossPercent = 1,
            LossRun = 2,
            Delay = Milliseconds(25),
            Jitter = Milliseconds(12),
            Up = new Bottleneck(1_000, QueueBytes: 64_000),
            Down = new Bottleneck(8_000, QueueBytes: 256_000),
            Stall = new Blackouts(Length: Milliseconds(120), Every: TimeSpan.FromSeconds(5), ForAll: false),
        },
        ["distant"] = new()
        {
            LossPercent = 1,
            Delay = Milliseconds(90),
            Jitter = Milliseconds(5),
            Up = Bottleneck.Shallow(5_000),
            Down = Bottleneck.Shallow(20_000),
            PathChange = new PathChanges(Every: TimeSpan.FromSeconds(30), DelayMax: Milliseconds(30), ChangesAddress: false),
        },
        ["narrow"] = new()
        {
            LossPercent = 0.2,
            Delay = Milliseconds(30),
            Jitter = Milliseconds(3),
            Up = new Bottleneck(128, QueueBytes: 32_000),
            Down = new Bottleneck(192, QueueBytes: 64_000),
            Stall = new Blackouts(Length: Milliseconds(500), Every: TimeSpan.FromSeconds(30), ForAll: false),
        },
        ["mobile"] = new()
        {
            LossPercent = 0.2,
            LossRun = 5,
            Delay = Milliseconds(45),
            Jitter = Milliseconds(15),
            ReorderPercent = 0.1,
            Up = Bottleneck.Shallow(5_000),
            Down = Bottleneck.Shallow(5_000),
            Blackout = new Blackouts(Length: TimeSpan.FromSeconds(1), Every: TimeSpan.FromMinutes(2), ForAll: false),
        },
        ["awful"] = new()
        {
            LossPercent = 5,
            Delay = Milliseconds(50),
            Jitter = Milliseconds(20),
            ReorderPercent = 1,
            DuplicatePercent = 1,
        },
    };

    /// <summary>A profile by its name, in any case. Fails with <see cref="FormatException"/>, for people.</summary>
    public static NetworkConditions Named(string name) =>
        ByName.TryGetValue(name.Trim().Replace("-", "", StringComparison.Ordinal).ToLowerInvariant(), out var known) ? known
            : throw new FormatException($"Unknown network profile '{name}'; expected one of {string.Join(", ", ByName.Keys)}.");

    /// <summary>Datagrams that are lost, percent.</summary>
    public double LossPercent { get; init; }

    /// <summary>How many are lost in a row on average. Below what chance alone gives, chance alone decides.</summary>
    public double LossRun { get; init; } = 1;

    /// <summary>How long a datagram takes one way.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The delay varies by up to this much to both sides. Queues vary it: the order is kept.</summary>
    public TimeSpan Jitter { get; init; }

    /// <summary>Datagrams that later ones overtake, percent.</summary>
    public double ReorderPercent { get; init; }

    /// <summary>Datagrams that come twice, percent.</summary>
    public double DuplicatePercent { get; init; }

    /// <summary>From the player to the server.</summary>
    public Bottleneck Up { get; init; }

    /// <summary>From the server to the player.</summary>
    public Bottleneck Down { get; init; }

    /// <summary>Times in which every datagram is lost.</summary>
    public Blackouts Blackout { get; init; }

    /// <summary>Times in which datagrams wait in the queues, as during a Wi-Fi scan.</summary>
    public Blackouts Stall { get; init; }

    public PathChanges PathChange { get; init; }

    /// <summary>Whether datagrams pass as they are.</summary>
    public bool AreNone => this == new NetworkConditions { LossRun = LossRun };

    /// <summary>One line for people.</summary>
    public override string ToString()
    {
        if (AreNone)
            return "unimpaired";

        var parts = new List<string>();
        Say(LossPercent > 0, $"{LossPercent} % loss");
        Say(Delay > TimeSpan.Zero || Jitter > TimeSpan.Zero, $"{Delay.TotalMilliseconds} ± {Jitter.TotalMilliseconds} ms each way");
        Say(ReorderPercent > 0, $"{ReorderPercent} % reordered");
        Say(DuplicatePercent > 0, $"{DuplicatePercent} % duplicated");
        Say(Up.KilobitsPerSecond > 0, $"{Up.KilobitsPerSecond} kbit/s up");
        Say(Down.KilobitsPerSecond > 0, $"{Down.KilobitsPerSecond} kbit/s down");
        Say(Blackout.Length > TimeSpan.Zero, $"{Blackout}");
        Say(Stall.Length > TimeSpan.Zero, $"{Stall.Length.TotalSeconds} s stall every {Stall.Every.TotalSeconds} s");
        Say(PathChange.Every > TimeSpan.Zero, $"another path every {PathChange.Every.TotalSeconds} s");
        return string.Join(", ", parts);

        void Say(bool said, FormattableString text)
        {
            if (said)
                parts.Add(text.ToString(CultureInfo.InvariantCulture));
        }
    }

    private static TimeSpan Milliseconds(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}

/// <summary>The narrowest place in one direction, with a tail-drop queue before it. IP and UDP headers count.</summary>
/// <param name="KilobitsPerSecond">0 for no limit.</param>
/// <param name="QueueBytes">A datagram that finds more bytes waiting is lost.</param>
internal readonly record struct Bottleneck(double KilobitsPerSecond, int QueueBytes)
{
    /// <summary>With a queue of 200 ms.</summary>
    public static Bottleneck Shallow(double kilobitsPerSecond) => new(kilobitsPerSecond, (int)(kilobitsPerSecond * 200 / 8));
}

/// <summary>The route changes at fixed intervals.</summary>
/// <param name="Every">Zero for never.</param>
/// <param name="DelayMax">Each route adds up to so much to the delay in each direction.</param>
/// <param name="ChangesAddress">Whether the player also gets another address, as from Wi-Fi to a mobile network.</param>
internal readonly record struct PathChanges(TimeSpan Every, TimeSpan DelayMax, bool ChangesAddress)
{
    /// <summary>Counts the routes.</summary>
    public long NumberAt(TimeSpan now) => Every > TimeSpan.Zero ? now.Ticks / Every.Ticks : 0;

    public TimeSpan DelayAt(TimeSpan now, int seed) => DelayMax * Blackouts.Share(~seed, NumberAt(now));
}
