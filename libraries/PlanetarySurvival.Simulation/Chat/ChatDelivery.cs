using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>
/// Sends each client the lines of the history that it can hear. When a player arrives, delivery starts in the past: a client with numbered chat says how
/// far back and drops duplicates itself; for any other, the previous server lists the lines to leave out.
/// </summary>
internal sealed class ChatDelivery(TickContext context, ChatHistory history, ChatFilters filters, HeardLines heard)
{
    /// <summary>Without a <see cref="ChatResume"/> or a <see cref="ChatHandOver"/> by then, delivery starts at the arrival.</summary>
    public const uint StartTicksMax = ProtocolLimits.TickRate;

    /// <summary>How far back delivery starts after a <see cref="ChatHandOver"/>. Its list reaches twice as far.</summary>
    private const uint HandOverTicks = 3 * ProtocolLimits.TickRate;

    /// <summary>Half of what a connection's reliable stream can queue.</summary>
    private const int ReplayLinesMax = 128;

    private readonly Dictionary<PlayerId, (HashSet<ChatId> Heard, uint Tick)> _handedOver = [];

    // Players who left again before their list had come, and the server that it is passed on to.
    private readonly Dictionary<PlayerId, (string Server, uint Tick)> _movedOn = [];

    public void Resume(ClientChat chat, ChatResume resume)
    {
        chat.IsNumbered = true;
        if (chat.MayResume)
            chat.ReplayFromTick = Math.Min(chat.ReplayFromTick ?? long.MaxValue, context.Tick - resume.ReplayMilliseconds * ProtocolLimits.TickRate / 1000L);
        chat.MayResume = false;
    }

    public void Step(Client client)
    {
        var chat = client.Chat;
        if (chat.MovedTo is { } server)
            HandOver(client, server);
        if (client is not { Welcomed: true, Player: { } player })
            return;

        if (chat.ArrivedTick is null)
        {
            chat.ArrivedTick = context.Tick;
            chat.ArrivedAt = history.End;
            _movedOn.Remove(client.Id);
        }

        if (chat is { Next: null } or { ReplayFromTick: not null } && filters.IsReady(client))
            Start(client, player);

        // Such a client ignores this server as soon as the next one welcomes it.
        if (chat.Next is not { } next || (!chat.IsNumbered && (player.IsFrozen || !player.Region.IsAuthoritative)))
            return;

        for (next = Math.Max(next, history.Start); next < history.End && chat.Credit.HasRoom(context.Tick, client.Path); next++)
        {
            if (!Hears(client, player, next))
                continue;

            Send(client, history[next].Message);
            heard.Add(client.Id, history[next].Message);
        }

        chat.Next = next;
    }

    public void Send(Client client, in NumberedLine line)
    {
        var buffer = context.Output.Reserve(NumberedLine.SizeMax);
        var length = client.Chat.IsNumbered && line.Number != 0 ? line.Write(buffer) : line.Line.Write(buffer);
        client.Chat.Credit.Spend(length);
        context.Output.CommitClient(client.Connection, length, Delivery.Reliable);
    }

    public void TakeOver(in ChatHandOver handOver)
    {
        foreach (var (player, (_, tick)) in _handedOver)
        {
            if (context.Tick - tick > HandOverTicks)
                _handedOver.Remove(player);
        }

        if (_movedOn.Remove(handOver.Player, out var next) && context.Tick - next.Tick <= StartTicksMax)
            Send(next.Server, handOver);
        else
            _handedOver[handOver.Player] = (handOver.Heard, context.Tick);
    }

    private void Start(Client client, Player player)
    {
        var chat = client.Chat;
        if (chat.ReplayFromTick is { } tick)
        {
            chat.Next = Rewind(client, player, tick);
            chat.ReplayFromTick = null;
        }
        else if (chat.Next is null && _handedOver.Remove(client.Id, out var handOver) && context.Tick - handOver.Tick <= HandOverTicks)
        {
            chat.HeardElsewhere = handOver.Heard;
            chat.Next = Rewind(client, player, (long)handOver.Tick - HandOverTicks);
        }
        else if (context.Tick - chat.ArrivedTick >= StartTicksMax)
        {
            chat.Next ??= chat.ArrivedAt;
        }
    }

    private long Rewind(Client client, Player player, long tick)
    {
        // Lines without an id are left out of the part that is repeated.
        var position = client.Chat.ArrivedAt = client.Chat.Next ?? client.Chat.ArrivedAt;
        for (var lines = 0; position > history.Start && history[position - 1].Tick >= tick && lines < ReplayLinesMax; position--)
            lines += Hears(client, player, position - 1) ? 1 : 0;
        return position;
    }

    private bool Hears(Client client, Player player, long position)
    {
        ref readonly var line = ref history[position];
        return player.Place.DistanceMetres(line.Place) <= ProtocolLimits.EarshotMetres &&
            (line.HasId ? client.Chat.HeardElsewhere?.Contains(line.Id) != true : position >= client.Chat.ArrivedAt) &&
            filters.Of(client.Id)?.Blocked.Contains(line.Id.Player) != true;
    }

    private void HandOver(Client client, string server)
    {
        var chat = client.Chat;
        heard.Follow(client.Id, server);
        var hasList = _handedOver.Remove(client.Id, out var list) && context.Tick - list.Tick <= HandOverTicks;
        if (chat is { IsNumbered: false, Next: { } next })
            Send(server, new ChatHandOver(client.Id, LinesBefore(next, chat)));
        else if (!chat.IsNumbered && hasList)
            Send(server, new ChatHandOver(client.Id, list.Heard));
        else if (!chat.IsNumbered)
            NoteMovedOn(client.Id, server);

        chat.MovedTo = null;
        chat.ArrivedTick = null;
        chat.Next = null;
        chat.HeardElsewhere = null;
    }

    private void NoteMovedOn(PlayerId player, string server)
    {
        foreach (var (other, (_, tick)) in _movedOn)
        {
            if (context.Tick - tick > StartTicksMax)
                _movedOn.Remove(other);
        }

        _movedOn[player] = (server, context.Tick);
    }

    private void Send(string server, in ChatHandOver handOver)
    {
        if (context.Peers.ContainsKey(server))
            context.Output.Send(server, handOver, Deadline.None);
    }

    private HashSet<ChatId> LinesBefore(long next, ClientChat chat)
    {
        var lines = new HashSet<ChatId>();
        for (var position = history.End - 1; position >= history.Start && context.Tick - history[position].Tick <= 2 * HandOverTicks; position--)
        {
            if (position < next || chat.HeardElsewhere?.Contains(history[position].Id) == true)
                lines.Add(history[position].Id);
        }

        return lines;
    }
}
