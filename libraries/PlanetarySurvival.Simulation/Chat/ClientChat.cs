using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>The chat state of one connection.</summary>
internal sealed class ClientChat
{
    public StreamCredit Credit { get; } = new(share: 0.125f, burstSeconds: 2);

    /// <summary>From when the client may be told again that a server is full.</summary>
    public uint FullNoticeTick { get; set; }

    /// <summary>From when it may be told again that nobody hears its voice.</summary>
    public uint MutedNoticeTick { get; set; }

    /// <summary>Whether the client has sent a <see cref="ChatResume"/>.</summary>
    public bool IsNumbered { get; set; }

    /// <summary>The player of the last welcome. It is kept after a hand-over, for lines that were already on their way.</summary>
    public Player? Speaker { get; set; }

    /// <summary>The last tick in which the client had its player on this server.</summary>
    public uint PresentTick { get; set; }

    /// <summary>The tick until which the lines so far have used up the rate limit.</summary>
    public uint SaidUntilTick { get; set; }

    /// <summary>How many lines the server has numbered for a client that does not number its own.</summary>
    public uint LinesNumbered { get; set; }

    /// <summary>How many known lines the client may still repeat after its last welcome.</summary>
    public int RepeatsLeft { get; set; }

    /// <summary>Accepted lines that wait until it is known whether the player is muted; null before the first.</summary>
    public Queue<NumberedSay>? Unsent { get; set; }

    /// <summary>When the player came to this server; null while it is elsewhere.</summary>
    public uint? ArrivedTick { get; set; }

    /// <summary>The position in the history at the arrival. Earlier lines without an id are never delivered, because they could be duplicates.</summary>
    public long ArrivedAt { get; set; }

    /// <summary>Whether a <see cref="ChatResume"/> would be followed. It is, once for each welcome.</summary>
    public bool MayResume { get; set; }

    /// <summary>The tick from which the client has asked for a replay that has not started yet.</summary>
    public long? ReplayFromTick { get; set; }

    /// <summary>The position in the history of the next line to deliver; null until delivery starts.</summary>
    public long? Next { get; set; }

    /// <summary>For a client without numbered chat, the lines that its previous server has dealt with.</summary>
    public HashSet<ChatId>? HeardElsewhere { get; set; }

    /// <summary>The position after the last announcement that was sent on this connection.</summary>
    public long NextAnnouncement { get; set; }

    /// <summary>The report that waits for its turn.</summary>
    public PlayerReport? Report { get; set; }

    /// <summary>The tick from which the next report is passed on.</summary>
    public uint NextReportTick { get; set; }

    /// <summary>The server that the player was handed over to (empty if unknown), until the chat stage has followed.</summary>
    public string? MovedTo { get; set; }
}

/// <summary>Identifies a chat line on all servers.</summary>
internal readonly record struct ChatId(PlayerId Player, uint Stream, uint Number);

internal static class ClientChatPart
{
    private static readonly Part<Client, ClientChat> Part = new(_ => new());

    extension(Client client)
    {
        public ClientChat Chat => Part.Of(client);
    }
}
