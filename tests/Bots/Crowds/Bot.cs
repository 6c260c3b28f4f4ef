using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Bots.Truth;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>One player of the crowd: a client, what it wants, what its hands do, and what its former clients counted.</summary>
internal sealed class Bot : IDisposable
{
    // A client that gave up (a minute without a server) is followed by a new one, so that a long run outlives a restart of the mesh.
    private const int PauseTicks = 5 * ProtocolLimits.TickRate;

    // Ten seconds at thirty pictures a second.
    private const int LooksAtOne = 300;

    // A little less than players reach: others are shown a little in the past.
    private const float TradeMetres = 2.3f;

    private readonly PlayerLogin _login;
    private readonly GameClientOptions _options;
    private readonly Crew _crew;
    private readonly IBehaviour _behaviour;
    private readonly TrackedMotion _tracked;
    private readonly ReachingHand _hand = new();
    private readonly Eyes _eyes;
    private readonly ClientStatistics _former = new();
    private PlayerWatch _watch;
    private PlayerId _watched;
    private long _drawnAt;
    private long _looks;
    private int _pauseTicks;
    private string? _failure;

    public Bot(PlayerLogin login, Behaviour behaviour, int seed, Crew crew, GameClientOptions options, TimeSpan relogEvery)
    {
        (_login, Behaviour, _crew) = (login, behaviour, crew);
        _behaviour = BehaviourMix.Begin(behaviour, seed);
        _tracked = new TrackedMotion((ulong)(uint)seed);
        Relogging = new Relogging(relogEvery, seed, Ledger);
        _eyes = new Eyes(crew.Measurements);
        _options = options;
        (Client, _watch) = Begin();
    }

    public Behaviour Behaviour { get; }

    /// <summary>What it owns by what it was told.</summary>
    public Ledger Ledger { get; } = new();

    public Relogging Relogging { get; }

    public GameClient Client { get; private set; }

    /// <summary>Where its head and hands really were.</summary>
    public MotionMemory Memory { get; } = new();

    /// <summary>Clients that gave up.</summary>
    public long Failures { get; private set; }

    public bool InGame => Client.State is ClientState.Playing or ClientState.Waiting;

    public bool IsGone => Client.State is ClientState.Left or ClientState.Failed;

    /// <summary>Why the last client gave up, once; null otherwise.</summary>
    public string? TakeFailure()
    {
        var failure = _failure;
        _failure = null;
        return failure;
    }

    /// <param name="mayLogOut">False once the crowd is about to end.</param>
    public void Step(bool mayLogOut)
    {
        var returns = Relogging.Count;
        if (Relogging.TryStep(Client, mayLogOut))
            return;

        // The time away is no pause and no transfer.
        if (Relogging.Count != returns)
            _watch = new PlayerWatch(Client, _crew.Measurements);

        if (IsGone)
        {
            StartAgain();
            return;
        }

        var now = Stopwatch.GetTimestamp();
        if (InGame)
            Act();
        else
            Client.Step(default);
        _watch.Look(now);
    }

    /// <summary>
    /// Draws a picture, as it were: remembers where head and hands are, and compares what is seen of another player with what that one really does.
    /// </summary>
    /// <param name="step">The number of the crowd's step, those that it left out included.</param>
    public void Draw(long step)
    {
        if (Client.State != ClientState.Playing)
        {
            Memory.Clear();
            return;
        }

        Client.Frame();
        Memory.Add(Parts(Client.Me), step - _drawnAt);
        _drawnAt = step;
        if (_looks++ % LooksAtOne == 0)
            Turn();

        foreach (ref readonly var seen in Client.Others)
        {
            if (seen.Id == _watched && _crew.Find(seen.Id) is { } other)
                _eyes.Look(Parts(seen), other.Memory);
        }
    }

    public double Sum(Func<ClientStatistics, double> value) => value(_former) + value(Client.Statistics);

    public double Max(Func<ClientStatistics, double> value) => Math.Max(value(_former), value(Client.Statistics));

    public void Dispose() => Client.Dispose();

    private static Parts Parts(in AvatarView avatar) => new(avatar.Head.Position, avatar.Left.Position, avatar.Right.Position);

    private void Act()
    {
        // All bots count from the pole: behaviours think so, and bots can compare what they see.
        if (Client.Planet is { } planet)
            Client.Origin = Surroundings.Pole(planet);

        var feet = Client.Feet;
        var wish = _behaviour.Next(new Surroundings(feet, Client.Inventory, SeenLumps(), Client.Progress, OwnStructures(), Client.Field));
        var speed = Client.Body.Velocity.Length();
        Client.Pose = _hand.Next(_tracked.Next(speed, wish.Gesture ? MotionKind.Gesture : MotionKind.Idle), wish.Reach - feet, wish.Input.Yaw);
        if (wish.Deed.Kind != PlayerActionKind.None && Do(wish.Deed) is { } number)
            Ledger.Ask(number, wish.Deed);
        if (wish.Input.Buttons.HasFlag(PlayerButtons.Gather))
            Ledger.Forget();
        Client.Step(wish.Input);
        if (Client.State == ClientState.Playing)
            Ledger.Look(Client.Inventory);
    }

    private ReadOnlySpan<SeenLump> SeenLumps()
    {
        // Only fighters care, and the rest would pay for it.
        if (Behaviour != Behaviour.Fight)
            return default;

        var bodies = Client.Bodies;
        var lumps = _crew.Entities;
        var count = 0;
        for (var i = 0; i < bodies.Length && count < lumps.Length; i++)
        {
            if (!bodies[i].Item.IsStructure)
                lumps[count++] = new SeenLump(bodies[i].Id.Value, bodies[i].Centre.Position);
        }

        return lumps.AsSpan(0, count);
    }

    /// <summary>Only those who build have any, and the rest would pay for the look.</summary>
    private ReadOnlySpan<SeenStructure> OwnStructures()
    {
        if (Behaviour is not (Behaviour.Build or Behaviour.Automate))
            return default;

        var (structures, count) = (_crew.Structures, 0);
        foreach (ref readonly var body in Client.Bodies)
        {
            if (body.Item.IsStructure && body.Owner == Client.Player && count < structures.Length)
                structures[count++] = new SeenStructure(body.Id.Value, body.Item, body.Centre.Position);
        }

        return structures.AsSpan(0, count);
    }

    private void Turn()
    {
        var others = Client.Others;
        _watched = others.IsEmpty ? default : others[(int)(_looks / LooksAtOne % others.Length)].Id;
        _eyes.Turn();
    }

    /// <summary>The number under which the client answers; null if there is nobody to do it with.</summary>
    private uint? Do(in Deed deed) => deed.Kind switch
    {
        PlayerActionKind.Dig => Client.Dig(deed.Place, deed.Metres),
        PlayerActionKind.Fill => Client.Fill(deed.Place, deed.Metres, (Material)deed.Item.Number),
        PlayerActionKind.Take => Client.Take(new BodyId(deed.Target)),
        PlayerActionKind.Drop => Client.Drop(deed.Place, deed.Item, deed.Units),
        PlayerActionKind.Craft => Client.Craft(GameContent.Standard.FindRecipe(deed.Target)!, deed.Units),
        PlayerActionKind.Learn => Client.Learn(GameContent.Standard.FindTechnology(deed.Target)!),
        PlayerActionKind.Trade => Trade(new Goods(deed.Item, 1)),
        PlayerActionKind.Build => Client.Build(deed.Place, GameContent.Standard.FindStructure(deed.Target)!),
        PlayerActionKind.Store => Client.Store(new BodyId(deed.Target), deed.Item, deed.Units),
        PlayerActionKind.Fetch => Client.Fetch(new BodyId(deed.Target), deed.Item, deed.Units),
        PlayerActionKind.Dismantle => Client.Dismantle(new BodyId(deed.Target)),
        PlayerActionKind.Instruct => Client.Instruct(new BodyId(deed.Target), GameContent.Standard.FindRecipe((ulong)deed.Units)!),
        _ => throw new ArgumentOutOfRangeException(nameof(deed), deed.Kind, "No client can do this."),
    };

    private uint? Trade(Goods goods)
    {
        var (nearest, distance) = (default(PlayerId), TradeMetres);
        foreach (ref readonly var other in Client.Others)
        {
            if (Vector3.Distance(other.Body.Position, Client.Feet) is var metres && metres < distance)
                (nearest, distance) = (other.Id, metres);
        }

        if (nearest.IsNone)
            return null;

        Relogging.Offered();
        return Client.Trade(nearest, goods, goods);
    }

    /// <summary>Gives what it has the most of. If something else was asked for, that is an offer, to which the other one agrees.</summary>
    private void Agree(GameClient client, in TradeOffer offer)
    {
        Relogging.Offered();
        var material = new Surroundings(default, client.Inventory).Most.Material;
        Ledger.Ask(client.Trade(offer.Player, new Goods(material, 1), offer.Given), new Deed(PlayerActionKind.Trade, default, Item: material));
    }

    private void StartAgain()
    {
        if (_pauseTicks == 0)
        {
            Failures++;
            _failure = Client.Problem.Text;
            _pauseTicks = PauseTicks;
        }

        if (--_pauseTicks > 0)
            return;

        _former.Add(Client.Statistics);
        Client.Dispose();
        (Client, _watch) = Begin();
    }

    private (GameClient Client, PlayerWatch Watch) Begin()
    {
        var client = new GameClient(_login, _options);

        // An overloaded crowd leaves steps out, and reports that once for all bots.
        client.Warned += _ => { };
        client.ActionAnswered += answer =>
        {
            _crew.Measurements.Add(answer);
            Ledger.Enter(answer);
        };
        client.Teleported += Ledger.Respawned;
        client.TradeOffered += offer =>
        {
            // No answer tells what somebody else has given or accepted.
            if (offer.IsDone)
                Ledger.Forget();
            else if (!Relogging.IsUnderway)
                Agree(client, offer);
        };
        client.StateChanged += state =>
        {
            if (state == ClientState.Reconnecting)
                _crew.Say($"{client.Name} lost its connection. {client.Problem}");
        };
        client.Connect();
        return (client, new PlayerWatch(client, _crew.Measurements));
    }
}
