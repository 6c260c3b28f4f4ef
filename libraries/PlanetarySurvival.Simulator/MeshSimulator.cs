using System.Collections.Concurrent;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Tests a game in the real code of game servers and coordinators, on one thread and from a seed. Each seed crashes servers, cuts links, splits regions and
/// loses the database in its own way. The simulator checks that no handler fails, and that messages, entities, mail and matter add up.
/// </summary>
/// <remarks>
/// Places are in metres from the north pole, which is the spawn point. Region boundaries run along x = 0 and z = 0, so bots should stay near them. A seed has
/// 8 or 16 seconds of faults. State outside components, a message without <see cref="GameBuilder.OnUndelivered"/> and a change that a
/// server would refuse are failures, unless the game opts out with <see cref="GameBuilder.Strict(bool)"/>.
/// </remarks>
public sealed class MeshSimulator(GameDefinition game)
{
    private const string InvariantAdvice =
        "If items or counts do not add up: take them before they are sent, and give them only where the message arrives or expires. " +
        "c.Send(to, message, item, units) does all that. Replay(seed, log) shows what happened.";

    /// <summary>Whether the sum of each raw material is checked. Turn it off for bots that gather, or that run miners.</summary>
    public bool ChecksMatter { get; set; } = true;

    /// <summary>Whether the game's plants grow, as in a new world. Turn it off for bots that trees would be in the way of.</summary>
    public bool HasPlants { get; set; } = true;

    internal GameDefinition Game { get; } = game;

    /// <summary>Whether handlers are meant to loop or recurse without end, which then is no violation.</summary>
    internal bool HasEndlessHandlers { get; set; }

    /// <summary>Whether the bots speak on the game's streams; see <see cref="Conversations"/>.</summary>
    internal bool HasSpeakers { get; set; }

    internal GameDefinition? Previous { get; private set; }

    internal List<(double X, double Z, Func<Bot, PlayerInput> Play, Stock Items)> Bots { get; } = [];

    internal List<(EntityType Type, double X, double Z)> Entities { get; } = [];

    internal List<(StructureKind Kind, double X, double Z, int Owner, Stock Items)> Structures { get; } = [];

    internal List<(PlayerId Owner, PlayerId Friend)> Friends { get; } = [];

    internal List<(TimeSpan Time, TimeSpan After)> Skips { get; } = [];

    internal List<(string Name, Func<Census, bool> Holds)> Invariants { get; } = [];

    internal List<(string Name, Func<Census, bool> Holds)> Goals { get; } = [];

    /// <summary>Begins a simulation of a game class.</summary>
    public static MeshSimulator For<TGame>()
        where TGame : IGame, new() => new(GameDefinition.Of<TGame>());

    /// <summary>Returns the player of a bot. The first call of <see cref="WithBot"/> adds bot 0.</summary>
    public static PlayerId IdOfBot(int bot)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(bot);
        return new PlayerId(WholeMesh.FirstBot + (ulong)bot);
    }

    /// <summary>Adds a player.</summary>
    /// <param name="x">Where it begins.</param>
    /// <param name="z">Where it begins.</param>
    /// <param name="play">Returns its input for each tick. Seeds run side by side, so it must keep no state of its own.</param>
    /// <param name="items">What it carries at first.</param>
    public MeshSimulator WithBot(double x, double z, Func<Bot, PlayerInput> play, params (string Item, uint Units)[] items)
    {
        Bots.Add((x, z, play, StockOf(items)));
        return this;
    }

    /// <summary>Puts a static, rigid or walking entity on the ground before the mesh starts.</summary>
    public MeshSimulator WithEntity(string type, double x, double z)
    {
        Entities.Add(Game.TypeNamed(type) is { IsNamed: false } found
            ? (found, x, z)
            : throw new ArgumentException($"{Game.Name} has no static, rigid or walking entity type '{type}'.", nameof(type)));
        return this;
    }

    /// <summary>
    /// Puts a structure on the ground before the mesh starts. It belongs to the bot that was added last, or else to a player who never
    /// logs in.
    /// </summary>
    /// <param name="type">The name of a structure that is no machine.</param>
    /// <param name="x">Where it stands.</param>
    /// <param name="z">Where it stands.</param>
    /// <param name="items">What is stored in it.</param>
    public MeshSimulator WithStructure(string type, double x, double z, params (string Item, uint Units)[] items)
    {
        var kind = Game.Content.Structures.FirstOrDefault(kind => kind.Name == type && kind.Machine is null)
            ?? throw new ArgumentException($"{Game.Name} has no structure '{type}' that is no machine.", nameof(type));
        Structures.Add((kind, x, z, Bots.Count - 1, StockOf(items)));
        return this;
    }

    /// <summary>Puts one bot on another's friend list, so that it may use that bot's structures. The reverse needs a second call.</summary>
    /// <param name="owner">The number of a bot that has been added, from 0.</param>
    /// <param name="friend">The number of another.</param>
    public MeshSimulator WithFriend(int owner, int friend)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(owner, Bots.Count);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(friend, Bots.Count);
        Friends.Add((IdOfBot(owner), IdOfBot(friend)));
        return this;
    }

    /// <summary>
    /// Lets time pass at once on all servers: timers come due, machines catch up, and entities and pending messages expire. Systems and
    /// bots get no ticks for that time. Several calls add up.
    /// </summary>
    /// <param name="time">Up to a year.</param>
    /// <param name="after">When, counted from the start of the faults: up to 8 seconds.</param>
    public MeshSimulator SkippingTime(TimeSpan time, TimeSpan after)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(time, TimeSpan.FromDays(366));
        ArgumentOutOfRangeException.ThrowIfLessThan(after, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(after, TimeSpan.FromSeconds(8));
        Skips.Add((time, after));
        return this;
    }

    /// <summary>Simulates a rolling update: until the faults end, each server starts with this earlier build or with the game, by chance.</summary>
    public MeshSimulator UpgradingFrom(GameDefinition previous)
    {
        Previous = previous;
        return this;
    }

    /// <summary>Adds a condition that must hold for every state of the running mesh that is checked, and for every state of the database.</summary>
    public MeshSimulator Always(string name, Func<Census, bool> holds)
    {
        Invariants.Add((name, holds));
        return this;
    }

    /// <summary>Adds a condition that must hold at some time in some seed. It shows that the bots reach what they are meant to test.</summary>
    public MeshSimulator Sometimes(string name, Func<Census, bool> holds)
    {
        Goals.Add((name, holds));
        return this;
    }

    /// <summary>Runs seeds on all cores, and returns a summary of what happened in them.</summary>
    /// <exception cref="SimulationException">A check failed. The message names each seed that did.</exception>
    public string Run(int seeds, int firstSeed = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(seeds);
        ArgumentOutOfRangeException.ThrowIfNegative(firstSeed);
        var violations = new ConcurrentDictionary<int, string>();
        var figures = new ConcurrentDictionary<string, int>();
        var state = new HiddenState(Game);
        Parallel.For(firstSeed, firstSeed + seeds, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, seed =>
        {
            if (Swarm.Run(seed, Rule.None, out var mesh, game: this) is { } violation)
                violations[seed] = violation;
            foreach (var (name, figure) in mesh?.Figures ?? [])
                figures.AddOrUpdate(name, figure, (_, sum) => sum + figure);
        });

        var missed = Goals.Where(goal => !figures.ContainsKey(GameLedger.FigureOf(goal.Name))).Select(goal => $"In no seed: {goal.Name}");
        string[] findings = [.. GameReview.Findings(Game, Previous), .. state.Findings().Distinct()];
        string[] problems = [.. violations.OrderBy(violation => violation.Key).Select(violation => violation.Value), .. missed];
        var warnings = findings.Select(finding => Game.IsStrict ? finding : $"Warning: {finding}");
        var advice = problems.Any(problem =>
            problem.Contains(GameLedger.BrokenInvariant, StringComparison.Ordinal)) ? [InvariantAdvice] : (string[])[];
        var totals = string.Join(", ", figures.OrderBy(figure => figure.Key).Select(figure => $"{figure.Value} {figure.Key}"));
        return problems.Length == 0 && (findings.Length == 0 || !Game.IsStrict)
            ? string.Join('\n', [$"{seeds} seeds from {firstSeed}: {totals}.", .. warnings])
            : throw new SimulationException(string.Join('\n', [.. warnings, .. problems, .. advice]));
    }

    /// <summary>Runs one seed again, and writes all its faults and events with their times.</summary>
    /// <exception cref="SimulationException">A check failed.</exception>
    public void Replay(int seed, TextWriter log)
    {
        if (Swarm.Run(seed, Rule.None, out _, log, game: this) is { } violation)
            throw new SimulationException(violation);
    }

    private Stock StockOf((string Item, uint Units)[] items)
    {
        var stock = new Stock();
        foreach (var (item, units) in items)
            stock[Game.Content.ItemNamed(item).Id] += units;
        return stock;
    }
}

/// <summary>A check of the <see cref="MeshSimulator"/> failed.</summary>
public sealed class SimulationException(string message) : Exception(message);
