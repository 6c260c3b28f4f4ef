using System.Globalization;

namespace PlanetarySurvival.Bots.Network;

/// <summary>What a network does to the datagrams of one player, in each direction alike. Without anything set it does nothing.</summary>
public sealed record NetworkConditions
{
    /// <summary>
    /// Networks by name. <c>home</c>: cable or DSL with Wi-Fi; the loss is where the FCC's reports on fixed broadband draw the line of good ones (0.4 %).
    /// <c>mobile</c>: 4G as a test service for calls emulates it (45 ms, 5 to 15 ms jitter, 0.2 % loss), with a hole of a second now and then.
    /// <c>awful</c>: what the game promises to bear: 5 % loss, 50 ms ± 20 ms, reordering. The README names the sources.
    /// </summary>
    public static IReadOnlyDictionary<string, NetworkConditions> ByName { get; } = new Dictionary<string, NetworkConditions>
    {
        ["good"] = new(),
        ["home"] = new() { LossPercent = 0.4, LossRun = 3, Delay = Milliseconds(12), Jitter = Milliseconds(4), KilobitsPerSecond = 10_000 },
        ["mobile"] = new()
        {
            LossPercent = 0.2,
            LossRun = 5,
            Delay = Milliseconds(45),
            Jitter = Milliseconds(15),
            ReorderPercent = 0.1,
            KilobitsPerSecond = 5_000,
            Blackout = new Blackouts(Length: TimeSpan.FromSeconds(1), Every: TimeSpan.FromMinutes(2), ForAll: false),
        },
        ["awful"] = new() { LossPercent = 5, Delay = Milliseconds(50), Jitter = Milliseconds(20), ReorderPercent = 1, DuplicatePercent = 1 },
    };

    /// <summary>A network by its name. Fails with <see cref="FormatException"/>, for people.</summary>
    public static NetworkConditions Named(string name) =>
        ByName.TryGetValue(name, out var known) ? known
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

    /// <summary>The narrowest place on the way; 0 for none. What does not fit waits up to <see cref="DelayLine.QueueMax"/> and is lost beyond that.</summary>
    public double KilobitsPerSecond { get; init; }

    /// <summary>Times in which nothing gets through.</summary>
    public Blackouts Blackout { get; init; }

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
        Say(KilobitsPerSecond > 0, $"{KilobitsPerSecond} kbit/s");
        Say(Blackout.Length > TimeSpan.Zero, $"{Blackout}");
        return string.Join(", ", parts);

        void Say(bool said, FormattableString text)
        {
            if (said)
                parts.Add(text.ToString(CultureInfo.InvariantCulture));
        }
    }

    private static TimeSpan Milliseconds(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
