using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>The players that this server has authority over. Adding and removing one also updates its region.</summary>
internal sealed class PlayerRoster(TickContext context)
{
    /// <summary>Half a second: the way to the other server, its first snapshot and back, and a heartbeat.</summary>
    private const uint HandedOverTicks = 45;

    private readonly Dictionary<PlayerId, Player> _players = [];
    private readonly HashSet<PlayerId> _held = [];
    private RefusalCounts _refusals;

    /// <summary>Raised when a player's place in the views passes to its ghost.</summary>
    public event Action<Player>? Left;

    /// <summary>Raised when a client's player goes to another server. The name is null if no server owns its region.</summary>
    public event Action<Client, string?>? ClientMoved;

    public Dictionary<PlayerId, Player>.ValueCollection All => _players.Values;

    public Dictionary<PlayerId, Player>.KeyCollection Ids => _players.Keys;

    public int Count => _players.Count;

    /// <summary>The number of players without those that play on elsewhere.</summary>
    public int Population
    {
        get
        {
            var count = 0;
            foreach (var player in All)
                count += player.HasLeft ? 0 : 1;
            return count;
        }
    }

    /// <summary>When a player last came to one of the regions.</summary>
    public uint ArrivalTick { get; private set; }

    /// <summary>
    /// Players with a client that went to another server, and until when this one still names them: the other's report may come a heartbeat later.
    /// </summary>
    public List<(PlayerId Player, uint UntilTick)> HandedOver { get; } = [];

    /// <summary>The players that arrived from another process and were then seen.</summary>
    public ulong Arrivals { get; private set; }

    public ulong Disconnects { get; private set; }

    /// <summary>Ticks in which an active player had no input.</summary>
    public ulong TicksWithoutInput { get; private set; }

    public RefusalCounts Refusals => _refusals;

    public Player this[PlayerId id] => _players[id];

    public Player? Find(PlayerId id) => _players.GetValueOrDefault(id);

    public bool Contains(PlayerId id) => _players.ContainsKey(id);

    /// <summary>Whether this server has a player, other than a copy of one that plays on elsewhere.</summary>
    public bool Hosts(PlayerId id) => Find(id) is { HasLeft: false };

    /// <summary>Whether a player is shown as this server has it. Until then, one who arrives is still shown as a ghost.</summary>
    public bool Shows(PlayerId id) => Find(id) is { IsShown: true, Region.IsAuthoritative: true };

    /// <summary>Whether neither inputs nor handlers run for a player, because it is isolated or suspected (rule F3).</summary>
    public bool IsHeld(PlayerId id) => _held.Contains(id);

    public void Hold(PlayerId id) => _held.Add(id);

    public void ReleaseHeld() => _held.Clear();

    public void CountArrival() => Arrivals++;

    public void CountDisconnect() => Disconnects++;

    public void CountTicksWithoutInput(uint ticks) => TicksWithoutInput += ticks;

    /// <summary>Counts something that a player's client sent and that was not taken.</summary>
    public void Refuse(Player player, Refusal reason)
    {
        _refusals[(int)reason]++;
        player.Conduct.Note(reason);
    }

    /// <summary>
    /// Adds and logs a player who logs in or arrives. It stays invisible until that entry is durable (rule T4): a failover could bring back its previous
    /// epoch, which a client that has seen this one would ignore.
    /// </summary>
    public void Admit(Player player)
    {
        Restore(player);
        player.ArrivalNumber = player.LogState();
        player.Region.Durability.RequestSave();
    }

    /// <summary>Removes a player who has logged out or has arrived at another server, and logs that.</summary>
    public void Depart(Player player, string? to = null)
    {
        player.Region.Log.PlayerGone(player.Id);
        if (to is null)
            Remove(player);
        else
            HandOver(player, to);
    }

    /// <summary>Adds a player that the region's log already holds.</summary>
    public void Restore(Player player)
    {
        player.SinceTick = ArrivalTick = context.Tick;
        _players.Add(player.Id, player);
        player.Region.Players.Add(player);
    }

    /// <summary>Gives a player up to another server, or to another region of this one.</summary>
    public void HandOver(Player player, string? to)
    {
        if (!player.HasLeft)
            NoteLeft(player, to);
        if (player.Client is { } client && to != context.Server)
            ClientMoved?.Invoke(client, to);

        Remove(player);
    }

    /// <summary>
    /// A player plays on at another server, which will name it as soon as its client was seen there. The client is told where that is, in case it does not
    /// stand by there yet.
    /// </summary>
    public void NoteLeft(Player player, string? to)
    {
        if (player.IsVisible && to != context.Server)
            Left?.Invoke(player);
        if (player.Client is not { } client)
            return;

        Offer(player, client, to);
        if (client.Seen.Tick > 0)
            HandedOver.Add((player.Id, context.Tick + HandedOverTicks));
    }

    /// <summary>Has a client offered to stand by at another server that is alive.</summary>
    public void Offer(Player player, Client client, string? name)
    {
        if (name == context.Server || context.Map.Server(name) is not { Alive: true } server)
            return;

        client.Offers[server.Name] = (server.Incarnation, context.Tick);
        context.Output.Requests.Add(new OfferStandby(
            client.Connection, player.Id, client.Session, player.Name, server.Name, server.GameHost, server.GamePort));
    }

    /// <summary>Gives a player up: it is elsewhere now, or left. Its client, if any, stands by.</summary>
    public void Remove(Player player)
    {
        _players.Remove(player.Id);
        player.Region.Players.Remove(player);
        player.Become(Presence.Gone);
        player.Client?.Welcomed = false;
        player.Detach();
    }

    public void ForgetOldHandOvers()
    {
        for (var i = HandedOver.Count - 1; i >= 0; i--)
        {
            if (context.Tick >= HandedOver[i].UntilTick || Hosts(HandedOver[i].Player))
                HandedOver.RemoveAt(i);
        }
    }
}

internal static class RegionPlayersPart
{
    private static readonly Part<OwnedRegion, List<Player>> Part = new(_ => []);

    extension(OwnedRegion region)
    {
        public List<Player> Players => Part.Of(region);

        /// <summary>Whether players stand still until the log is acknowledged: it is closed, or someone has just arrived.</summary>
        public bool KeepsPlayersWaiting =>
            !region.Lease.HasEnded && (region.Lifecycle.IsLogClosed || region.Players.Exists(static player => !player.IsVisible));
    }
}
