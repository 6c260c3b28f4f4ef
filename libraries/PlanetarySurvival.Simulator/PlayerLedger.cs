using System.Runtime.CompilerServices;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Records every state of every player on every server. Whenever a player goes on under a new authority (transfer, promotion, replay or login), it must go on
/// from a state that it really had, item by item, and not from one before its last acknowledged input.
/// </summary>
internal sealed class PlayerLedger(Observer observer, bool isOn)
{
    private readonly Dictionary<PlayerId, Account> _accounts = [];
    private readonly ConditionalWeakTable<Player, Copy> _copies = [];

    // The last record of each player in each region's log on a server, for the entries that leave an unchanged extension out.
    private readonly ConditionalWeakTable<GameServerProcess, Dictionary<(RegionId, PlayerId), PlayerRecord>> _logged = [];

    public void Open(PlayerId player, in Inventory inventory, Progress progress, PlayerExtension extension) =>
        _accounts.Add(player, new Account { States = { new State(0, 0, inventory, progress, extension) } });

    /// <summary>The world has gone back in time: a player may go on from any state that it had.</summary>
    public void Rebase()
    {
        foreach (var account in _accounts.Values)
        {
            account.FirstEpoch = 0;
            account.Acknowledged = 0;
            account.Newest = default;
        }
    }

    /// <summary>A trade is logged in the middle of a tick, so the log has states that <see cref="Check"/> does not see.</summary>
    public void Logged(GameServerProcess server, ReadOnlySpan<byte> entries)
    {
        if (!isOn)
            return;

        foreach (var (player, account) in _accounts)
        {
            ReadOnlySpan<byte> start = [(byte)LogEntryKind.Player, (byte)player.Value, 0, 0, 0, 0, 0, 0, 0];
            for (var rest = entries; rest.IndexOf(start) is >= 0 and var at; rest = rest[(at + 1)..])
            {
                var reader = new WireReader(rest[(at + 1)..]);
                var again = reader;
                var (logged, key) = (_logged.GetOrCreateValue(server), (PlayerRecord.Read(ref reader).Region, player));
                if (!reader.Failed)
                    account.States.Add(State.Of(logged[key] = PlayerRecord.Read(ref again, new() { [player] = logged.GetValueOrDefault(key) })));
            }
        }
    }

    /// <summary>Called before each message, which may give an item to a player that the previous one has admitted.</summary>
    public void NoteNewPlayers(GameServerProcess server)
    {
        if (!isOn)
            return;

        foreach (var player in server.Simulation.Players.All)
            CopyOf(player);
    }

    /// <summary>A transfer within one server replaces the player in the same tick that applies its last input.</summary>
    /// <param name="regions">Those before the tick: it may have handed one over.</param>
    /// <param name="tick">That has just run.</param>
    public void NoteCommits(OwnedRegion[] regions, uint tick)
    {
        foreach (var transfer in isOn ? regions.SelectMany(region => region.Transfers.Outgoing.Values) : [])
        {
            if (transfer is { State: TransferState.Committed, Committed: { } sent } && transfer.CommittedTick == tick)
                _accounts[sent.Id].States.Add(State.Of(sent));
        }
    }

    /// <summary>Mail or a handler can change a player in the tick that hands its region over, after which <see cref="Check"/> no longer finds it.</summary>
    /// <param name="server">After the tick.</param>
    /// <param name="players">Its players before the tick.</param>
    public void NoteHandedOver(GameServerProcess server, Player[] players)
    {
        foreach (var player in players.Where(player => isOn && !server.Simulation.Regions.Contains(player.Region)))
            NoteState(player);
    }

    /// <summary>Called before and after each tick.</summary>
    public void Check(GameServerProcess server)
    {
        if (!isOn)
            return;

        foreach (var player in server.Simulation.Players.All)
        {
            var (account, copy) = NoteState(player);
            if (player is not { Region.IsAuthoritative: true, IsVisible: true, IsFrozen: false })
                continue;

            if ((player.Epoch, player.Region.Epoch).CompareTo(account.Newest.Authority) < 0)
            {
                CheckReplaced(server, player, account);
                continue;
            }

            if (!copy.IsChecked)
                Begin(server, player, account, copy);
            if (player.Epoch >= account.FirstEpoch)
                account.Acknowledged = Math.Max(account.Acknowledged, player.SafeInput);
        }
    }

    // A replaced owner may run on for a moment (rule L10).
    private void CheckReplaced(GameServerProcess server, Player player, Account account)
    {
        if (player.Epoch >= account.FirstEpoch && player.SafeInput > account.Newest.FirstInput)
        {
            observer.Lost(
                $"I3: the replaced {server.Name} acknowledges input {player.SafeInput} of player {player.Id}, " +
                $"who has gone on elsewhere from input {account.Newest.FirstInput}");
        }
    }

    private (Account Account, Copy Copy) NoteState(Player player)
    {
        var (account, copy, now) = (_accounts[player.Id], CopyOf(player), State.Of(player));
        if (now != copy.Last)
        {
            account.States.Add(copy.Last = now);
            if (!copy.IsChecked)
                account.Unchecked.Add((now, copy));
        }

        return (account, copy);
    }

    private Copy CopyOf(Player player) =>
        _copies.GetOrAdd(player, static (player, accounts) => new Copy(State.Of(player), accounts[player.Id].States.Count), _accounts);

    private void Begin(GameServerProcess server, Player player, Account account, Copy copy)
    {
        var first = copy.First;
        copy.IsChecked = true;
        if (!IsKnown(account, copy))
        {
            observer.Lost(
                $"I3: player {player.Id} goes on at {server.Name} in {player.Region.Id}@{player.Region.Epoch}, epoch {first.Epoch}, " +
                $"from input {first.Applied} with {first.Inventory.Total} units; it had no such state since its acknowledged input {account.Acknowledged}");
        }

        account.States.Add(first);
        account.Newest = ((player.Epoch, player.Region.Epoch), first.Applied);
        if (first.Applied == 0 && first.Epoch > account.FirstEpoch)
            (account.FirstEpoch, account.Acknowledged) = (first.Epoch, 0);
    }

    // A row does not say which input it includes: numbering starts again at 0. An item may reach a player before its login is durable and checked.
    private static bool IsKnown(Account account, Copy copy)
    {
        var first = copy.First;
        return account.States.Take(copy.StatesBefore).Any(state =>
                state.Epoch >= account.FirstEpoch && state.Applied >= account.Acknowledged && (first.Applied == 0 || first.Applied == state.Applied) &&
                state.Inventory == first.Inventory && state.Progress == first.Progress && state.Extension == first.Extension) ||
            account.Unchecked.Exists(earlier =>
                first.Applied == 0 && earlier.State == first && earlier.Of.StatesBefore < copy.StatesBefore && IsKnown(account, earlier.Of));
    }

    private readonly record struct State(ulong Epoch, uint Applied, Inventory Inventory, Progress Progress, PlayerExtension Extension)
    {
        public static State Of(in PlayerRecord record) => new(record.Epoch, record.AppliedInput, record.Inventory, record.Progress, record.Extension);

        public static State Of(Player player) => new(player.Epoch, player.Inputs.Applied, player.Inventory, player.Progress, player.Game.Extension);
    }

    private sealed class Account
    {
        public List<State> States { get; } = [];

        /// <summary>States that a copy reached before its first one was checked.</summary>
        public List<(State State, Copy Of)> Unchecked { get; } = [];

        /// <summary>Since this epoch the inputs are numbered as they are now.</summary>
        public ulong FirstEpoch { get; set; }

        public uint Acknowledged { get; set; }

        /// <summary>The player's and the region's epoch of the last copy that has begun, and the input that it began with.</summary>
        public ((ulong Player, ulong Region) Authority, uint FirstInput) Newest { get; set; }
    }

    private sealed class Copy(State first, int statesBefore)
    {
        public State First { get; } = first;

        public int StatesBefore { get; } = statesBefore;

        public State Last { get; set; } = first;

        public bool IsChecked { get; set; }
    }
}
