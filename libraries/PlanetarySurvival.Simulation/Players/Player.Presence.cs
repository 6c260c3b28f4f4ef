namespace PlanetarySurvival.Simulation.Players;

/// <summary>How far a player belongs to this server.</summary>
internal enum Presence : byte
{
    /// <summary>The player has logged in or arrived, and is hidden until that is durable (rule T4).</summary>
    Entering,
    Playing,

    /// <summary>A transfer is intended. The player plays on, and the source may still abort.</summary>
    Crossing,

    /// <summary>The player may be in another region already, and must not change (rules T1, T3).</summary>
    Frozen,

    /// <summary>The player plays on at the target. This copy stays until the transfer ends, but is neither shown nor counted.</summary>
    Left,

    /// <summary>The server has given the player up. One that comes back is another object.</summary>
    Gone,
}

/// <summary>Whether the place of a login has been checked. The player does not move before.</summary>
internal enum Entrance
{
    Checked,
    New,
    Returning,
}

// Whether a player is here, and whether a client steers it. No other file assigns any of this.
internal sealed partial class Player
{
    public Presence Presence { get; private set; }

    /// <summary>Whether the player's arrival is durable, so that others may hear of it. Once true, it stays so.</summary>
    public bool IsVisible { get; private set; }

    /// <summary>The newest login. An older one does not get the player.</summary>
    public ulong Session { get; private set; } = session;

    public Client? Client { get; private set; }

    public Entrance Entrance { get; private set; }

    /// <summary>Whether the game has heard of the present login, here or on an earlier server.</summary>
    public bool IsLoginAnnounced { get; private set; }

    /// <summary>The player came from another process, and its client has not been seen here yet.</summary>
    public bool ArrivalUnconfirmed { get; private set; }

    /// <summary>The loss of its client has been counted, or must not be.</summary>
    public bool LossCounted { get; private set; }

    /// <summary>No client gets a kicked player back before it has left, so that the next login passes the ban check.</summary>
    public bool IsKicked { get; private set; }

    /// <summary>When the player leaves the world, if no client comes back.</summary>
    public uint LingerUntilTick { get; private set; }

    /// <summary>The last tick in which the mesh kept the player from playing; null once its client plays again.</summary>
    public uint? PausedTick { get; private set; }

    /// <summary>Until when the rules apply to the player without a client; null if they do not.</summary>
    public uint? ExposedUntilTick { get; private set; }

    /// <summary>The client has left or was lost, and the game has not heard of that yet.</summary>
    public bool IsDisconnectPending { get; private set; }

    /// <summary>Whether the client has left on purpose, so that no pause of the mesh excuses it.</summary>
    public bool HasLoggedOut { get; private set; }

    public bool HasTransfer => Presence is Presence.Crossing or Presence.Frozen or Presence.Left;

    public bool IsFrozen => Presence is Presence.Frozen or Presence.Left;

    public bool HasLeft => Presence == Presence.Left;

    public bool IsShown => IsVisible && !HasLeft;

    /// <summary>Whether systems and messages reach the player, and other handlers find it.</summary>
    public bool IsInGame =>
        IsShown && Game.Destination is null && PausedTick is null && (Client is not null || ExposedUntilTick is not null);

    private uint Tick => Region.Context.Tick;

    /// <summary>Whether the player is due to leave the world. It stays until its row holds its last state (rule J1).</summary>
    public bool IsLeaving(uint tick) =>
        Client is null && !IsFrozen && tick >= LingerUntilTick && (IsKicked || (ExposedUntilTick is null && !IsDisconnectPending));

    /// <exception cref="InvalidOperationException">No player goes from its presence to that one.</exception>
    public void Become(Presence next)
    {
        var isLegal = next == Presence || (Presence, next) switch
        {
            (Presence.Gone, _) => false,
            (_, Presence.Gone) => true,

            // A transfer can end without an arrival in any phase: a forfeit undoes even one that was announced.
            (_, Presence.Playing) => IsVisible,
            (Presence.Frozen or Presence.Left, Presence.Entering) => !IsVisible,

            // A new owner freezes the players whose transfers were open.
            (Presence.Entering or Presence.Crossing, Presence.Frozen) => true,
            (Presence.Playing, Presence.Crossing) or (Presence.Frozen, Presence.Left) => true,
            _ => false,
        };
        Presence = isLegal ? next : throw new InvalidOperationException($"Player {Id} cannot go from {Presence} to {next}.");
    }

    public void BeginEntrance(bool isNew) => Entrance = isNew ? Entrance.New : Entrance.Returning;

    public void CompleteEntrance() => Entrance = Entrance.Checked;

    /// <summary>A connection steers the player from now on, beginning after the last input that was applied.</summary>
    public void Attach(Client client)
    {
        KeepClient(client);
        TakeSession();
        HasLoggedOut = false;
        LossCounted = false;
        Changed = Unsaved = true;
    }

    /// <summary>Takes over the client of the player's former copy on this server.</summary>
    public void KeepClient(Client client)
    {
        Client = client;
        client.Player = this;
    }

    public void Detach()
    {
        Client?.Player = null;
        Client = null;
    }

    /// <summary>A frozen player keeps the session that it was frozen in, so that every owner of its region can tell a newer login.</summary>
    public void TakeSession()
    {
        if (Client!.Session <= Session || IsFrozen)
            return;

        Session = Client.Session;
        IsLoginAnnounced = false;
        Changed = Unsaved = true;
    }

    public void ConfirmArrival() => ArrivalUnconfirmed = false;

    public void NoteLoginAnnounced(bool isAnnounced) => IsLoginAnnounced = isAnnounced;

    public void CountLoss() => LossCounted = Changed = true;

    /// <summary>The connection ends without a goodbye. The player waits for another one, or leaves as soon as it may.</summary>
    public void LoseClient(bool lingers)
    {
        IsDisconnectPending = true;
        Linger(lingers ? Region.Context.Options.LingerSeconds : 0);
    }

    /// <summary>The player leaves as soon as it may. A logout can reach a server on several ways, and counts once.</summary>
    public void Leave(bool isLogout)
    {
        Linger(seconds: 0);
        IsDisconnectPending |= isLogout && !HasLoggedOut;
        HasLoggedOut |= isLogout;
    }

    public void Kick()
    {
        Linger(seconds: 0);
        IsKicked = true;
    }

    /// <summary>The rules apply to the player for so long, although it has no client.</summary>
    public void Expose(uint ticks) => ExposedUntilTick = Tick + ticks;

    /// <summary>Once a tick: begins or ends a pause, and ends an exposure that is over.</summary>
    public void UpdatePause(bool isKeptWaiting, bool hasResumed)
    {
        if (isKeptWaiting)
            PausedTick = Tick;
        else if (hasResumed || (HasLoggedOut && IsDisconnectPending && IsVisible))
            PausedTick = null;

        if (Tick >= ExposedUntilTick || PausedTick is not null || IsKicked)
            ExposedUntilTick = null;
    }

    /// <summary>The game has had its turn to hear of a disconnect. Only a logout during a pause stays pending.</summary>
    public void SettleDisconnect() => IsDisconnectPending &= HasLoggedOut && PausedTick is not null;

    /// <summary>An input was applied, which ends the pause of an earlier tick.</summary>
    public void NoteInput(in PlayerInput input)
    {
        Attendance.NoteInput(input, Body.Flags, Tick);
        if (PausedTick < Tick)
            PausedTick = null;
    }

    private void AwaitClient(in PlayerRecord record, bool isFromElsewhere)
    {
        LossCounted = record.LossCounted;
        IsLoginAnnounced = record.IsLoginAnnounced;
        ArrivalUnconfirmed = isFromElsewhere;
        PausedTick = Attendance.ActiveTick = Tick;
        Linger(Region.Context.Options.LingerSeconds);
    }

    private void Show()
    {
        IsVisible = true;
        if (Presence == Presence.Entering)
            Become(Presence.Playing);
    }

    private void Linger(int seconds) => LingerUntilTick = Tick + (uint)(seconds * ProtocolLimits.TickRate);
}
