using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Accepts chat from clients, peers and operators. <c>docs/netcode.md</c> explains why each line arrives once and in order.</summary>
internal sealed class ChatStage(TickContext context, PlayerRoster players, ClientSessions sessions) : IFrameReceiver
{
    private const string MutedNotice = "You are muted, so nobody received your message.";
    private const string UnavailableNotice = "Chat is not available right now, so nobody received your message.";
    private const string WayFullNotice = "The area ahead is full. You can enter as soon as there is room.";
    private const string DestinationFullNotice = "Your destination is full. You will travel as soon as there is room.";
    private const uint TicksPerFullNotice = 15 * ProtocolLimits.TickRate;

    /// <summary>The rate limit is two lines a second. Lines beyond the burst are dropped.</summary>
    private const uint TicksPerLine = ProtocolLimits.TickRate / 2;
    private const uint Burst = 5;

    /// <summary>The SDK keeps to <see cref="Burst"/>, but its lines of several seconds arrive together after a failover.</summary>
    private const uint NumberedBurst = 15;

    /// <summary>Repeats of known lines after a welcome, which the rate limit does not count.</summary>
    private const int RepeatsMax = 32;

    /// <summary>How long after a hand-over a line is still accepted: the client may have sent it before it knew.</summary>
    private const uint LateTicksMax = 2 * ProtocolLimits.TickRate;

    private readonly ChatHistory _history = new();
    private readonly ChatForwarding _forwarding = new(context);
    private readonly HeardLines _heard = new(context, players);

    // Most connections only stand by. They are visited only while one of them may have something to finish.
    private bool _visitsAll;

    public ChatFilters Filters { get; } = new(context, players);

    public Announcements Announcements => field ??= new(context, Delivery);

    private ChatDelivery Delivery => field ??= new(context, _history, Filters, _heard);

    private PlayerReports Reports => field ??= new(context, _heard);

    public void Register(FrameRouter frames)
    {
        frames.On<ForwardedLine>((_, in frame) => _history.Add(new SpokenLine(frame.Line, frame.Place, context.Tick)));
        frames.On<ChatHandOver>((_, in handOver) => Delivery.TakeOver(handOver));
        Filters.Register(frames);
        _heard.Register(frames);
        foreach (var kind in (MessageKind[])[MessageKind.Say, MessageKind.NumberedSay, MessageKind.ChatResume, MessageKind.PlayerReport])
            sessions.On(kind, OnMessage);
        sessions.Welcomed += OnWelcomed;

        // A client's last words may arrive in the tick of its goodbye.
        sessions.Leaving += Step;
        players.ClientMoved += OnMoved;
    }

    public void Step()
    {
        if (_visitsAll)
            StepAll();
        else
            StepPlaying();
        _heard.Step();
        Filters.Step(sessions.Connected());
    }

    public void ReportEnded(StoreReport request, ReportOutcome outcome)
    {
        if (sessions.ClientOf(request.Reporter) is { } client)
            Reports.Answer(client, new ReportAnswer(request.Report.Request, outcome));
    }

    private void StepAll()
    {
        _visitsAll = false;
        foreach (var client in sessions.Clients)
            Step(client);
    }

    private void StepPlaying()
    {
        foreach (var player in players.All)
        {
            if (player.Client is { } client)
                Step(client);
        }
    }

    /// <summary>Publishes what the client has said, and sends it what it can hear.</summary>
    private void Step(Client client)
    {
        var chat = client.Chat;
        if (client.Player is not null)
            chat.PresentTick = context.Tick;
        while (chat.Unsent?.Count > 0 && (Filters.IsReady(client) || Filters.HasWaited(client)))
            Publish(client, chat.Speaker!, chat.Unsent.Dequeue());
        Delivery.Step(client);
        Announcements.Step(client);
        Reports.Step(client);
        _visitsAll |= chat.Unsent?.Count > 0 || chat.Report is not null;
    }

    private void OnMoved(Client client, string? server)
    {
        client.Chat.MovedTo = server ?? "";
        _visitsAll = true;
    }

    private static void OnWelcomed(Client client)
    {
        client.Chat.Speaker = client.Player;
        client.Chat.RepeatsLeft = RepeatsMax;
        client.Chat.MayResume = true;
    }

    private void OnMessage(Client client, ReadOnlySpan<byte> message)
    {
        client.Player?.Attendance.ActiveTick = context.Tick;
        _visitsAll = true;
        var chat = client.Chat;
        switch ((MessageKind)message[0])
        {
            case MessageKind.ChatResume when ChatResume.TryRead(message, out var resume):
                Delivery.Resume(chat, resume);
                break;
            case MessageKind.PlayerReport when PlayerReport.TryRead(message, out var report):
                chat.Report = report;
                break;
            case MessageKind.NumberedSay when chat.IsNumbered && NumberedSay.TryRead(message, out var say):
                Accept(client, say);
                break;
            case MessageKind.Say when !chat.IsNumbered && Say.TryRead(message, out var say):
                var stream = BitConverter.ToUInt32(context.Incarnation.ToByteArray()) + (uint)client.Connection;
                Accept(client, new NumberedSay(stream, ++chat.LinesNumbered, say.Text));
                break;
        }
    }

    /// <summary>Sends one player a line without a speaker.</summary>
    public void Tell(Player player, string text)
    {
        if (player.Client is { Welcomed: true } client)
            Delivery.Send(client, new NumberedLine(0, 0, new ChatLine(default, "", PlayerText.Clean(text))));
    }

    /// <summary>Tells a player why another server has refused it, but not at each attempt.</summary>
    public void TellFull(Player player, bool isTeleport)
    {
        if (player.Client is not { Chat: var chat } || context.Tick < chat.FullNoticeTick)
            return;

        chat.FullNoticeTick = context.Tick + TicksPerFullNotice;
        Tell(player, isTeleport ? DestinationFullNotice : WayFullNotice);
    }

    private void Accept(Client client, in NumberedSay say)
    {
        var chat = client.Chat;
        if (chat.Speaker is null || context.Tick - chat.PresentTick > LateTicksMax)
            return;

        var saidUntil = Math.Max(chat.SaidUntilTick, context.Tick) + TicksPerLine;
        if (chat.RepeatsLeft > 0 && _history.Find(new ChatId(client.Id, say.Stream, say.Number)) is not null)
            chat.RepeatsLeft--;
        else if (saidUntil - context.Tick <= (chat.IsNumbered ? NumberedBurst : Burst) * TicksPerLine)
            chat.SaidUntilTick = saidUntil;
        else
            return;

        (chat.Unsent ??= []).Enqueue(say);
    }

    private void Publish(Client client, Player speaker, in NumberedSay say)
    {
        // A known line is forwarded again: on each link it must precede the speaker's next one, and its first server may have crashed.
        if (_history.Find(new ChatId(speaker.Id, say.Stream, say.Number)) is { } known)
        {
            _forwarding.Send(known, speaker.Region.Id);
        }
        else if (Filters.Of(speaker.Id) is not { IsMuted: false } and var filter)
        {
            var notice = filter is null ? UnavailableNotice : MutedNotice;
            Delivery.Send(client, new NumberedLine(say.Stream, say.Number, new ChatLine(default, "", notice)));
        }
        else
        {
            var said = new ChatLine(speaker.Id, speaker.Name, PlayerText.Clean(say.Text));
            var line = new SpokenLine(new NumberedLine(say.Stream, say.Number, said), speaker.Place, context.Tick);
            _history.Add(line);
            _forwarding.Send(line, speaker.Region.Id);
        }
    }
}
