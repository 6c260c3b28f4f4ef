using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client.Links;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>What the command line asks for.</summary>
public sealed class CrowdOptions
{
    /// <summary>The most bots in one process.</summary>
    public const int CountMax = 5000;

    /// <summary>The longest prefix of the account names.</summary>
    public const int PrefixLengthMax = 20;

    /// <summary>Address of the gateway.</summary>
    public required Uri Gateway { get; init; }

    /// <summary>Bots.</summary>
    public int Count { get; init; } = 24;

    /// <summary>Light bots, in addition to <see cref="Count"/>.</summary>
    public int Light { get; init; }

    /// <summary>Whether light bots run tight laps around the pole, for as many transfers as possible.</summary>
    public bool Sprint { get; init; }

    /// <summary>Whether all bots log in first, and then join the world at the same moment.</summary>
    public bool Together { get; init; }

    /// <summary>Where light bots gather in a square of 100 m: so far from the pole along both x and z. Null if they do not.</summary>
    public float? GatherMetres { get; init; }

    /// <summary>The name of the game that light bots play; null for none.</summary>
    public string? Game { get; init; }

    /// <summary>How long to play once everyone is in; zero plays until a signal.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Where the report goes; null for none.</summary>
    public FileInfo? Report { get; init; }

    /// <summary>Start of the account names.</summary>
    public string Prefix { get; init; } = "bot";

    /// <summary>The same seed wants the same, and loses the same.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>How many do what.</summary>
    public BehaviourMix Behaviours { get; init; } = BehaviourMix.Default;

    /// <summary>How many go through the gateway's relay; the others go to the game servers directly.</summary>
    public int RelayPercent { get; init; } = 50;

    /// <summary>How many use the LiteNetLib transport, among those with and without the relay alike.</summary>
    public int LiteNetLibPercent { get; init; }

    /// <summary>Mean time of play after which a bot logs out and straight back in; zero for never.</summary>
    public TimeSpan RelogEvery { get; init; }

    /// <summary>What the network does to the players' datagrams.</summary>
    internal NetworkConditions Network { get; init; } = new();

    /// <summary>The password of a bot's account.</summary>
    public static string PasswordOf(string name) => $"{name} walks by night";
}
