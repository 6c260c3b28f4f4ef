using System.Text.Json;
using System.Text.Json.Serialization;

namespace PlanetarySurvival.Bots.Reports;

/// <summary>What a crowd saw, as written by <c>--report</c>; the README says what each part means. Names are only ever added.</summary>
public sealed record CrowdReport
{
    /// <summary>Bots that were asked for.</summary>
    public required int Bots { get; init; }

    /// <summary>Those for whom a server acts now.</summary>
    public required int Players { get; init; }

    /// <summary>Seconds since the first step.</summary>
    public required double Seconds { get; init; }

    /// <summary>Seconds that were measured: since everyone was in.</summary>
    public required double SecondsMeasured { get; init; }

    /// <summary>When those seconds began.</summary>
    public DateTimeOffset MeasuredFrom { get; init; }

    /// <summary>From the last login until all bots played; null if they never did.</summary>
    public double? SecondsUntilAllPlay { get; init; }

    /// <summary>The light bots, which count in no other field but <see cref="Cost"/>; null without any.</summary>
    public LightReport? Light { get; init; }

    /// <summary>What was done to datagrams, for people.</summary>
    public required string Network { get; init; }

    /// <summary>Players by what they do.</summary>
    public required IReadOnlyDictionary<string, int> Behaviours { get; init; }

    /// <summary>Players by the server that acts for them.</summary>
    public required IReadOnlyDictionary<string, int> Servers { get; init; }

    /// <summary>Times that a player moved to another server process without losing a connection.</summary>
    public required long Transfers { get; init; }

    /// <summary>The longest gap between applied inputs at each transfer to another server.</summary>
    public required Quantiles TransferMilliseconds { get; init; }

    /// <summary>Sessions that were lost, also those that were taken up again.</summary>
    public required long Disconnects { get; init; }

    /// <summary>Those in which no standby took over, so that the client needed a new ticket.</summary>
    public long Reconnects { get; init; }

    /// <summary>Clients that gave up and were replaced by new ones.</summary>
    public required long Failures { get; init; }

    /// <summary>Times that a bot logged out, came straight back and compared its inventory.</summary>
    public long Relogs { get; init; }

    /// <summary>UDP payload of one player in a second.</summary>
    public required BandwidthReport KilobitsPerSecond { get; init; }

    /// <summary>From making an input to a snapshot that contains it.</summary>
    public required AgeReport Age { get; init; }

    /// <summary>By how much servers moved players from where their clients believed them to be; those by more than a millimetre.</summary>
    public required Quantiles CorrectionMetres { get; init; }

    /// <summary>How well players see each other.</summary>
    public required OthersReport Others { get; init; }

    /// <summary>Inputs of all players.</summary>
    public required InputReport Inputs { get; init; }

    /// <summary>What players carry, against what they were told.</summary>
    public ItemReport Items { get; init; } = new(0, 0, 0);

    /// <summary>What players have built and taken down again, against what they were told.</summary>
    public EstateCheck Structures { get; init; }

    /// <summary>Answers to actions, by what was done and how it ended.</summary>
    public required IReadOnlyDictionary<string, IReadOnlyDictionary<string, long>> Actions { get; init; }

    /// <summary>Snapshots that one player did not get in a second, of the 45 that are the least.</summary>
    public required Quantiles SnapshotsMissedPerSecond { get; init; }

    /// <summary>Each time that a player stood still against its will for a quarter of a second or more.</summary>
    public IReadOnlyCollection<PauseReport> Pauses { get; init; } = [];

    /// <summary>The longest gap between applied inputs of any player in each second; only in the file.</summary>
    public IReadOnlyCollection<PauseReport> LongestGaps { get; init; } = [];

    /// <summary>Each change of server; only in the file.</summary>
    public IReadOnlyCollection<MoveReport> Moves { get; init; } = [];

    /// <summary>Messages that could not be read.</summary>
    public required long Malformed { get; init; }

    /// <summary>Messages of an older authority.</summary>
    public required long Refused { get; init; }

    /// <summary>The longest round trip of a connected player now.</summary>
    public required double RoundTripMillisecondsMax { get; init; }

    /// <summary>What the crowd itself cost.</summary>
    public required CostReport Cost { get; init; }

    /// <summary>One by one; only in the file.</summary>
    public IReadOnlyList<PlayerReport> EachPlayer { get; init; } = [];

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    public static CrowdReport Load(FileInfo file) =>
        JsonSerializer.Deserialize(File.ReadAllText(file.FullName), ReportJson.Default.CrowdReport)
        ?? throw new InvalidDataException($"{file} holds no report.");

    /// <summary>Writes the report as JSON, whole or not at all.</summary>
    public void Save(FileInfo file)
    {
        file.Directory?.Create();
        var unfinished = file.FullName + ".new";
        File.WriteAllText(unfinished, JsonSerializer.Serialize(this, ReportJson.Default.CrowdReport));
        File.Move(unfinished, file.FullName, overwrite: true);
    }
}

/// <summary>The load from light bots. Rates are per bot over the measured time; <paramref name="InView"/> is the mean number of others within 150 m.</summary>
public sealed record LightReport(
    int Bots, int Players, double InputsAppliedPerSecond, double SnapshotsPerSecond, double InView, long Transfers, long Disconnects, long InputsLost,
    Quantiles TransferMilliseconds)
{
    /// <summary>Those who wait in a login queue.</summary>
    public int Queued { get; init; }

    /// <summary>Those whose server has accepted the game that they named.</summary>
    public int PlayingGame { get; init; }

    /// <summary>How the other bots see them.</summary>
    public SightReport? Seen { get; init; }
}

/// <summary>From where players are drawn to where they are at that moment: all that are shown, and those within 5 m.</summary>
public sealed record SightReport(Quantiles HeadMetres, Quantiles NearHeadMetres, Quantiles NearHandMetres);

/// <summary>Kilobits of UDP payload that one player received and sent in a second.</summary>
public sealed record BandwidthReport(Quantiles Down, Quantiles Up);

/// <summary>How old the newest input was that a snapshot contained when it came, in steps of the client and by the clock.</summary>
public sealed record AgeReport(Quantiles Ticks, Quantiles Milliseconds, double MillisecondsMean);

/// <summary>How long ago others were where they are seen, and how far from there.</summary>
public sealed record OthersReport(Quantiles LateMilliseconds, Quantiles HeadMetres, Quantiles HandMetres);

/// <summary>Inputs, by how far they came. Those that were lost, or called safe and then forgotten, are the mesh's broken promises.</summary>
public sealed record InputReport(long Made, long Applied, long Safe, long SafeBroken, long Lost);

/// <summary>How often that was compared, and units that were missing or too many then: broken promises of the mesh, both of them.</summary>
public sealed record ItemReport(long Checks, long Lost, long Doubled);

/// <summary>A player made inputs and no server was seen to apply one.</summary>
/// <param name="Player">Its name.</param>
/// <param name="From">When it began, by this machine's clock.</param>
/// <param name="Milliseconds">How long it lasted.</param>
public sealed record PauseReport(string Player, DateTimeOffset From, double Milliseconds);

/// <summary>A player changed servers, by a transfer or with its region, and this was its longest gap between applied inputs.</summary>
public sealed record MoveReport(DateTimeOffset At, bool IsTransfer, double Milliseconds);

/// <summary>Processor time of all bots, allocated bytes, and steps that the bots' own loop left out because it was late.</summary>
public sealed record CostReport(double ProcessorPercent, double ProcessorPercentPerBot, double AllocatedKilobytesPerSecond, long StepsSkipped);

/// <summary>One player. Metres are from the planet's centre.</summary>
public sealed record PlayerReport(
    string Name, string Player, string Behaviour, string State, string Problem, string Server, string Region, double X, double Y, double Z,
    IReadOnlyList<uint> Inventory, long Transfers, long Disconnects, double CorrectionMetresMax, EstateReport Estate);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, WriteIndented = true)]
[JsonSerializable(typeof(CrowdReport))]
internal sealed partial class ReportJson : JsonSerializerContext;
