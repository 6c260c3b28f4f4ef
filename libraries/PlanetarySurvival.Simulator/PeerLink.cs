namespace PlanetarySurvival.Simulator;

/// <summary>
/// A stream between two game servers, as <c>PeerLinks</c> keeps one: in order and without gaps until it breaks, and then never again. Each side hears of its
/// beginning and end by itself.
/// </summary>
internal sealed class PeerLink(Timeline time, Network network, GameServerProcess one, GameServerProcess other)
{
    private const long SilenceMax = 3 * Timeline.Second;

    private readonly Side _one = new(one, other, time.Now);
    private readonly Side _other = new(other, one, time.Now);

    public bool IsBroken { get; private set; }

    public GameServerProcess Other(GameServerProcess server) => server == one ? other : one;

    /// <summary>Whether both maps name the other's incarnation, so that a link may be.</summary>
    public static bool IsWanted(GameServerProcess one, GameServerProcess other) =>
        Knows(one.Map, other) && Knows(other.Map, one) &&
        (LinkPlan.PeersOf(one.Map, one.Name).Contains(other.Name) || Dials(one, other) || Dials(other, one));

    private static bool Dials(GameServerProcess from, GameServerProcess to) =>
        string.CompareOrdinal(from.Name, to.Name) < 0 && from.Status.Links.Contains(to.Name);

    public void Begin()
    {
        foreach (var side in Sides)
        {
            side.LastArrival = time.Now + network.Near();
            time.At(side.LastArrival, () => side.To.Do(() => side.To.PeerUp(this, side.From)));
        }
    }

    /// <summary>A frame leaves; if the way is cut, it waits in the sender's buffers.</summary>
    public void Send(GameServerProcess from, byte[] frame)
    {
        if (IsBroken)
            return;

        var side = from == one ? _one : _other;
        if (side.Stalled.Count > 0 || network.IsCut(side.From.Name, side.To.Name))
            side.Stalled.Enqueue(frame);
        else
            Carry(side, frame);
    }

    /// <summary>What a server sends from now on arrives no sooner than after this time.</summary>
    public void HoldUp(GameServerProcess from, long microseconds) => (from == one ? _one : _other).LastArrival = time.Now + microseconds;

    /// <summary>Time passes: what waited goes on, and who heard nothing for too long ends the link.</summary>
    public void Tend()
    {
        if (IsBroken)
            return;

        foreach (var side in Sides)
        {
            if (!network.IsCut(side.From.Name, side.To.Name))
            {
                // The system of a dead process says so.
                if (!side.From.IsAlive)
                {
                    Break();
                    return;
                }

                while (side.Stalled.TryDequeue(out var frame))
                    Carry(side, frame);
                if (side.From.IsRunning)
                    side.HeardAt = time.Now;
            }

            if (side.To.IsRunning && time.Now - side.HeardAt > SilenceMax)
            {
                Break();
                return;
            }
        }

        if (!Names(one.Map, other) || !Names(other.Map, one))
            Break();
    }

    public void Break()
    {
        IsBroken = true;
        time.Tell($"the link of {one.Name} and {other.Name} breaks");
        foreach (var side in Sides)
            time.At(Math.Max(side.LastArrival + 1, time.Now + network.Near()), () => side.To.Do(() => side.To.PeerDown(this, side.From)));
    }

    private Side[] Sides => [_one, _other];

    private void Carry(Side side, byte[] frame)
    {
        side.LastArrival = Math.Max(side.LastArrival + 1, time.Now + network.BetweenPeers());
        time.At(side.LastArrival, () =>
        {
            if (!IsBroken)
                side.To.Do(() => side.To.PeerFrame(this, side.From, frame));
        });
    }

    private static bool Knows(MeshView map, GameServerProcess server) => Names(map, server) && map.Server(server.Name)!.Alive;

    private static bool Names(MeshView map, GameServerProcess server) => map.Server(server.Name)?.Incarnation == server.Incarnation;

    private sealed class Side(GameServerProcess from, GameServerProcess to, long now)
    {
        public GameServerProcess From { get; } = from;

        public GameServerProcess To { get; } = to;

        public Queue<byte[]> Stalled { get; } = new();

        public long LastArrival { get; set; } = now;

        public long HeardAt { get; set; } = now;
    }
}
