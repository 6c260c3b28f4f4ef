using System.Diagnostics.Metrics;
using System.Text.Json;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>What became of datagrams. Counted in plain numbers, since they are many, and read when somebody asks.</summary>
internal sealed class RelayMetrics
{
    private static readonly KeyValuePair<string, object?>[] Fates =
        [.. Enum.GetValues<RelayFate>().Select(fate => KeyValuePair.Create("fate", (object?)JsonNamingPolicy.SnakeCaseLower.ConvertName(fate.ToString())))];

    private readonly long[] _counts = new long[Fates.Length];

    public RelayMetrics(IMeterFactory meters) => meters.Create("PlanetarySurvival.Gateway").CreateObservableCounter(
        "gateway_relay_datagrams_total", () => Fates.Select((fate, i) => new Measurement<long>(Volatile.Read(ref _counts[i]), fate)),
        description: "Datagrams handled by the UDP relay, by outcome.");

    /// <summary>Datagrams of which this became.</summary>
    public long this[RelayFate fate] => Volatile.Read(ref _counts[(int)fate]);

    public void Count(RelayFate fate) => Interlocked.Increment(ref _counts[(int)fate]);
}

/// <summary>What became of a datagram: the label <c>fate</c> of <c>gateway_relay_datagrams_total</c>.</summary>
internal enum RelayFate
{
    /// <summary>It went on to a game server.</summary>
    ToServer,

    /// <summary>It went on to a player.</summary>
    ToPlayer,

    /// <summary>Its length or kind is that of none for a relay.</summary>
    Malformed,

    /// <summary>No gateway made its pass.</summary>
    Forged,

    /// <summary>It came from inside without a label that a relay or game server made.</summary>
    ForgedLabel,

    /// <summary>Its pass is too old.</summary>
    Expired,

    /// <summary>The player or the address sends too many.</summary>
    TooMany,

    /// <summary>The map has no such server, or none that the relay can send to.</summary>
    UnknownServer,

    /// <summary>A socket reported an error, be it about a datagram that is counted as sent.</summary>
    SocketError,
}
