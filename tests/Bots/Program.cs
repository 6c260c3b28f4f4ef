using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Text;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Crowds;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.ServiceDefaults;

ProcessSession.BeginIfConfigured();

var gateway = new Option<Uri>("--gateway")
{
    Description = "Address of the gateway.",
    DefaultValueFactory = _ => new Uri("http://127.0.0.1:8080"),
    CustomParser = result =>
    {
        if (Uri.TryCreate(result.Tokens.Single().Value, UriKind.Absolute, out var address) && address.Scheme is ("http" or "https"))
            return address;

        result.AddError("--gateway must be an HTTP or HTTPS URL such as http://127.0.0.1:8080.");
        return null!;
    },
};
var allowHttp = new Option<bool>("--allow-http") { Description = "Accepts a public http:// gateway, which anyone on the way can read." };
var count = Number("--count", 24, 1, CrowdOptions.CountMax, "Number of bots.");
var light = Number("--light", 0, 0, CrowdOptions.CountMax, "Number of additional light bots, which load the servers but neither see others nor predict.");
var sprint = new Option<bool>("--sprint") { Description = "Light bots run tight laps around the pole, and cross a region boundary every second or two." };
var together = new Option<bool>("--together") { Description = "All bots log in first, and then join the world at the same moment." };
var gather = Number<float?>("--gather", null, 0, 2000, "Light bots walk about in a 100 m square, this far from the pole along x and z.");
var game = new Option<string?>("--game") { Description = "The name of the world's game, such as Survival. Light bots then play it." };
var duration = Number("--duration", 0.0, 0, 31_536_000, "Seconds to play after all bots have joined; 0 plays until Ctrl+C.");
var report = new Option<FileInfo?>("--report") { Description = "Write the final report to this file as JSON." };
var prefix = new Option<string>("--prefix") { Description = "Accounts are named <prefix>-1, <prefix>-2 …", DefaultValueFactory = _ => "bot" };
var seed = Number("--seed", 1, 0, int.MaxValue, "Random seed for the bots' behaviour and the simulated network.");
var behaviours = new Option<BehaviourMix>("--behaviours")
{
    Description = "Behaviours and their relative weights.",
    DefaultValueFactory = _ => BehaviourMix.Default,
    CustomParser = result => Parsed(result, BehaviourMix.Parse),
};

var relay = Number("--relay", 50, 0, 100, "Percentage of bots that connect through the gateway's UDP relay; the others connect to the game servers directly.");
var liteNetLib = Number("--litenetlib", 0, 0, 100, "Percentage of bots that use the LiteNetLib transport. The simulated network does not apply to them.");
var relog = Number("--relog", 0.0, 0, 86_400, "Mean seconds until a bot logs out, logs in again and checks its inventory; 0 disables this.");

var network = new Option<NetworkConditions>("--network")
{
    Description = $"Simulated network profile: {string.Join(", ", NetworkConditions.ByName.Keys)}. The options below override parts of it.",
    DefaultValueFactory = _ => new NetworkConditions(),
    CustomParser = result => Parsed(result, NetworkConditions.Named),
};
var loss = Number<double?>("--loss", null, 0, 100, "Packet loss, in percent.");
var delay = Number<double?>("--delay", null, 0, 10_000, "One-way delay, in milliseconds.");
var jitter = Number<double?>("--jitter", null, 0, 10_000, "Maximum deviation from the delay, in milliseconds.");
var reorder = Number<double?>("--reorder", null, 0, 100, "Reordered datagrams, in percent.");
var duplicate = Number<double?>("--duplicate", null, 0, 100, "Duplicated datagrams, in percent.");
var bandwidth = Number<double?>("--bandwidth", null, 1, 10_000_000, "Bandwidth limit in each direction, in kbit/s.");
var uplink = Number<double?>("--uplink", null, 1, 10_000_000, "Bandwidth limit from each bot, in kbit/s.");
var downlink = Number<double?>("--downlink", null, 1, 10_000_000, "Bandwidth limit to each bot, in kbit/s.");
var queue = Number<double?>("--queue", null, 0, 100_000, "The queue before each bandwidth limit, in kB.");
var pathChange = Number<double?>("--path-change", null, 1, 86_400, "Seconds between changes of address and route.");
var stall = new Option<Blackouts?>("--stall")
{
    Description = "Like --blackout, but datagrams wait in the queue instead of being lost.",
    CustomParser = result => Parsed<Blackouts?>(result, text => Blackouts.Parse(text)),
};
var blackout = new Option<Blackouts?>("--blackout")
{
    Description = "Periodic network outage as LENGTH/PERIOD in seconds, such as 2/60. With 2/60/all, it hits all bots at once.",
    CustomParser = result => Parsed<Blackouts?>(result, text => Blackouts.Parse(text)),
};

gateway.Validators.Add(result =>
{
    if (Uri.TryCreate(result.Tokens.SingleOrDefault()?.Value, UriKind.Absolute, out var address) && PlainHttp.IsPublic(address) &&
        !result.GetValue(allowHttp))
        result.AddError(PlainHttp.Refusal(address, $"pass {allowHttp.Name}"));
});

prefix.Validators.Add(result =>
{
    if (result.GetValueOrDefault<string>() is not { Length: > 0 and <= CrowdOptions.PrefixLengthMax })
        result.AddError($"--prefix must have 1 to {CrowdOptions.PrefixLengthMax} characters.");
});

game.Validators.Add(result =>
{
    if (Encoding.UTF8.GetByteCount(result.GetValueOrDefault<string?>() ?? "") is 0 or > GameHello.NameBytesMax)
        result.AddError($"--game must have 1 to {GameHello.NameBytesMax} bytes.");
});

var command = new RootCommand("Runs many simulated players in one process. They walk, talk, dig, build and fight across region boundaries.")
{
    gateway, allowHttp, count, light, sprint, together, gather, game, duration, report, prefix, seed, behaviours, relay, liteNetLib, relog,
    network, loss, delay, jitter, reorder, duplicate, bandwidth, uplink, downlink, queue, pathChange, stall, blackout,
};
command.SetAction((arguments, _) => Crowd.RunAsync(new CrowdOptions
{
    Gateway = arguments.GetValue(gateway)!,
    Count = arguments.GetValue(count),
    Light = arguments.GetValue(light),
    Sprint = arguments.GetValue(sprint),
    Together = arguments.GetValue(together),
    GatherMetres = arguments.GetValue(gather),
    Game = arguments.GetValue(game),
    Duration = TimeSpan.FromSeconds(arguments.GetValue(duration)),
    Report = arguments.GetValue(report),
    Prefix = arguments.GetValue(prefix)!,
    Seed = arguments.GetValue(seed),
    Behaviours = arguments.GetValue(behaviours)!,
    RelayPercent = arguments.GetValue(relay),
    LiteNetLibPercent = arguments.GetValue(liteNetLib),
    RelogEvery = TimeSpan.FromSeconds(arguments.GetValue(relog)),
    Network = Conditions(arguments),
}));

// The crowd handles Ctrl+C and SIGTERM itself: it says goodbye first.
return await command.Parse(args).InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null });

NetworkConditions Conditions(ParseResult arguments)
{
    var named = arguments.GetValue(network)!;
    return named with
    {
        LossPercent = arguments.GetValue(loss) ?? named.LossPercent,
        Delay = Milliseconds(delay) ?? named.Delay,
        Jitter = Milliseconds(jitter) ?? named.Jitter,
        ReorderPercent = arguments.GetValue(reorder) ?? named.ReorderPercent,
        DuplicatePercent = arguments.GetValue(duplicate) ?? named.DuplicatePercent,
        Up = Limited(named.Up, uplink),
        Down = Limited(named.Down, downlink),
        Stall = arguments.GetValue(stall) ?? named.Stall,
        PathChange = arguments.GetValue(pathChange) is { } seconds
            ? new PathChanges(TimeSpan.FromSeconds(seconds), DelayMax: TimeSpan.FromMilliseconds(30), ChangesAddress: true)
            : named.PathChange,
        Blackout = arguments.GetValue(blackout) ?? named.Blackout,
    };

    Bottleneck Limited(Bottleneck profile, Option<double?> option)
    {
        var limited = (arguments.GetValue(option) ?? arguments.GetValue(bandwidth)) is { } rate ? Bottleneck.Shallow(rate) : profile;
        return limited with { QueueBytes = (int?)(1000 * arguments.GetValue(queue)) ?? limited.QueueBytes };
    }

    TimeSpan? Milliseconds(Option<double?> option) => arguments.GetValue(option) is { } number ? TimeSpan.FromMilliseconds(number) : null;
}

static Option<T> Number<T>(string name, T otherwise, double min, double max, string description) => new(name)
{
    Description = description,
    DefaultValueFactory = _ => otherwise,
    CustomParser = result =>
    {
        var (text, type) = (result.Tokens[0].Value, Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T));
        var style = type == typeof(int) ? NumberStyles.None : NumberStyles.AllowDecimalPoint;
        if (double.TryParse(text, style, CultureInfo.InvariantCulture, out var value) && value >= min && value <= max)
            return (T)Convert.ChangeType(value, type, CultureInfo.InvariantCulture);

        result.AddError($"{name} must be a number from {min} to {max}, not '{text}'.");
        return default!;
    },
};

static T Parsed<T>(ArgumentResult result, Func<string, T> parse)
{
    try
    {
        return parse(result.Tokens.Single().Value);
    }
    catch (FormatException exception)
    {
        result.AddError(exception.Message);
        return default!;
    }
}
