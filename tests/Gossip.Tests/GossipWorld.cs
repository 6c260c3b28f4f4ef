using System.Net;
using PlanetarySurvival.Gossip.Membership;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>
/// Many members in one thread, on a simulated clock and network. Everything follows from the seed. It watches what members say of each other and
/// knows the truth.
/// </summary>
internal sealed class GossipWorld
{
    // What a socket keeps for a process that does not read.
    private const int SocketQueueMax = 256;

    private readonly Random _random;
    private readonly GossipRules _rules;
    private readonly PriorityQueue<(Machine Machine, byte[]? Datagram), (TimeSpan, long)> _events = new();
    private readonly Dictionary<IPEndPoint, Machine> _byAddress = [];
    private readonly Dictionary<Guid, Machine> _byIncarnation = [];
    private long _eventsAdded;

    public GossipWorld(int seed, int size, GossipRules? rules = null)
    {
        _random = new Random(seed);
        _rules = rules ?? new GossipRules();
        Machines = [.. Enumerable.Range(0, size).Select(i => new Machine(i, new IPEndPoint(IPAddress.Parse($"10.0.{i / 250}.{i % 250 + 1}"), 7946)))];
        foreach (var machine in Machines)
        {
            _byAddress.Add(machine.Address, machine);
            Start(machine);
        }
    }

    public IReadOnlyList<Machine> Machines { get; }

    public TimeSpan Now { get; private set; }

    /// <summary>Share of datagrams that are lost.</summary>
    public double Loss { get; set; }

    /// <summary>Whether a datagram between two machines is stopped.</summary>
    public Func<Machine, Machine, bool> IsCut { get; set; } = (_, _) => false;

    /// <summary>Everything that a member newly said of another.</summary>
    public List<Sighting> Sightings { get; } = [];

    /// <summary>The longest message that was sent.</summary>
    public int MessageBytesMax { get; private set; }

    public long DatagramsSent { get; private set; }

    public long BytesSent { get; private set; }

    /// <summary>Lets a process begin on a machine; whatever ran there is gone.</summary>
    public void Start(Machine machine)
    {
        var bytes = new byte[16];
        _random.NextBytes(bytes);
        var member = new GossipMember(new Guid(bytes), $"game-server-{machine.Index}", GossipKind.GameServer, machine.Address);
        machine.Begin(new GossipNode(member, _rules, (ulong)_random.NextInt64(), Now), member.Incarnation, Now);
        machine.Node!.Seeds = [.. Machines.Take(3).Select(seed => seed.Address)];
        _byIncarnation[member.Incarnation] = machine;
        Wake(machine, TimeSpan.FromMilliseconds(_random.Next(50)));
    }

    /// <summary>Ends a process without a word.</summary>
    public void Kill(Machine machine) => machine.End();

    /// <summary>Lets a process say goodbye and end.</summary>
    public void Leave(Machine machine)
    {
        machine.Node!.Leave();
        Send(machine);
        machine.End();
    }

    /// <summary>Stops a process for a while, as SIGSTOP does.</summary>
    public void Pause(Machine machine, TimeSpan time) => machine.AsleepUntil = Now + time;

    public void Run(TimeSpan time)
    {
        var end = Now + time;
        while (_events.TryPeek(out var next, out var due) && due.Item1 <= end)
        {
            _events.Dequeue();
            Now = due.Item1;
            if (next.Datagram is null)
                Turn(next.Machine);
            else
                Arrive(next.Machine, next.Datagram);
        }

        Now = end;
    }

    /// <summary>Null if every running process sees exactly the running ones as alive; else who errs about whom.</summary>
    public string? Disagreement()
    {
        var running = Machines.Where(machine => machine.Node is not null).ToArray();
        foreach (var machine in running)
        {
            var alive = machine.Node!.Members.Where(member => member.Record.State == GossipState.Alive).Select(member => member.Record.Id).ToHashSet();
            if (running.FirstOrDefault(other => !alive.Contains(other.Incarnation)) is { } missed)
                return $"{machine.Index} does not see {missed.Index}";
            if (alive.Count != running.Length || machine.Node.Members.Any(member => member.Record.State == GossipState.Suspect))
                return $"{machine.Index} sees somebody who is not there";
        }

        return null;
    }

    private void Wake(Machine machine, TimeSpan after) => _events.Enqueue((machine, null), (Now + after, _eventsAdded++));

    // The process gets to run: it reads what has arrived, then does what is due.
    private void Turn(Machine machine)
    {
        if (machine.Node is not { } node || machine.TurnDue > Now)
            return;

        if (machine.AsleepUntil > Now)
        {
            machine.TurnDue = machine.AsleepUntil;
            Wake(machine, machine.AsleepUntil - Now);
            return;
        }

        while (machine.Socket.TryDequeue(out var datagram))
            node.Receive(datagram, Now);
        node.Tick(Now);
        Send(machine);
        Watch(machine, node);

        // On an overloaded machine nobody knows when a process runs again.
        var pause = machine.IsLoaded && _random.Next(10) == 0 ? _random.Next(50, 2_000) : _random.Next(45, 50);
        machine.TurnDue = Now + TimeSpan.FromMilliseconds(pause) + (machine.IsLoaded ? TimeSpan.Zero : node.NextTickAfter - _rules.CallInterval);
        Wake(machine, machine.TurnDue - Now);
    }

    private void Arrive(Machine machine, byte[] datagram)
    {
        if (machine.Node is not { } node)
            return;

        if (machine.AsleepUntil > Now || machine.IsLoaded)
        {
            if (machine.Socket.Count < SocketQueueMax)
                machine.Socket.Enqueue(datagram);
            if (!machine.IsLoaded)
                Wake(machine, (machine.TurnDue = machine.AsleepUntil) - Now);
            return;
        }

        node.Receive(datagram, Now);
        machine.TurnDue = Now;
        Turn(machine);
    }

    private void Send(Machine from)
    {
        foreach (var (address, message) in from.Node!.Outbox)
        {
            MessageBytesMax = Math.Max(MessageBytesMax, message.Length);
            DatagramsSent++;
            BytesSent += message.Length + GossipSeal.Overhead;
            if (_byAddress.TryGetValue(address, out var to) && !IsCut(from, to) && _random.NextDouble() >= Loss)
                _events.Enqueue((to, message), (Now + Delay(), _eventsAdded++));
        }

        from.Node.Outbox.Clear();
    }

    // Mostly below a millisecond; one in a hundred waits somewhere.
    private TimeSpan Delay() => TimeSpan.FromMicroseconds(_random.Next(100) == 0 ? _random.Next(1_000, 100_000) : _random.Next(100, 1_000));

    private void Watch(Machine machine, GossipNode node)
    {
        if (node.Revision == machine.RevisionSeen)
            return;

        machine.RevisionSeen = node.Revision;
        foreach (var member in node.Members)
        {
            var (id, said) = (member.Record.Id, (member.Record.State, member.Record.Objections));
            if (id == machine.Incarnation || (machine.Said.TryGetValue(id, out var before) && before == said))
                continue;

            machine.Said[id] = said;
            Sightings.Add(new Sighting(Now, machine, _byIncarnation[id], id, said.State, said.Objections));
        }
    }
}

/// <summary>A place where one process after the other may run.</summary>
internal sealed class Machine(int index, IPEndPoint address)
{
    public int Index { get; } = index;

    public IPEndPoint Address { get; } = address;

    /// <summary>The running process, if there is one.</summary>
    public GossipNode? Node { get; private set; }

    public Guid Incarnation { get; private set; }

    public bool IsLoaded { get; set; }

    public TimeSpan AsleepUntil { get; set; }

    public TimeSpan TurnDue { get; set; }

    public long RevisionSeen { get; set; }

    public Queue<byte[]> Socket { get; } = [];

    public Dictionary<Guid, (GossipState State, uint Objections)> Said { get; } = [];

    public void Begin(GossipNode node, Guid incarnation, TimeSpan now)
    {
        End();
        (Node, Incarnation, AsleepUntil, TurnDue, RevisionSeen) = (node, incarnation, now, now, 0);
    }

    public void End()
    {
        Node = null;
        Socket.Clear();
        Said.Clear();
    }
}

/// <summary>A member newly says something of another.</summary>
/// <param name="At">When.</param>
/// <param name="By">Who says it.</param>
/// <param name="About">Where the process is or was.</param>
/// <param name="Incarnation">The process.</param>
/// <param name="State">What is said.</param>
/// <param name="Objections">Of which life.</param>
internal sealed record Sighting(TimeSpan At, Machine By, Machine About, Guid Incarnation, GossipState State, uint Objections);
