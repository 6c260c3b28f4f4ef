using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>
/// The operators' recent announcements. A client with numbered chat gets all of them when it arrives and drops duplicates itself, so it
/// misses none in a transfer or failover. Any other client gets those since its arrival.
/// </summary>
internal sealed class Announcements(TickContext context, ChatDelivery delivery)
{
    private const int KeptMax = 16;
    private const uint KeptTicks = 30 * ProtocolLimits.TickRate;

    private readonly Queue<(NumberedLine Line, long Position, uint Tick)> _recent = [];
    private long _end;

    public void Add(in Announcement announcement)
    {
        if (_recent.Count == KeptMax)
            _recent.Dequeue();
        var line = new ChatLine(default, "", PlayerText.Clean(announcement.Text));
        _recent.Enqueue((new NumberedLine(announcement.Id, 1, line), _end++, context.Tick));
    }

    public void Step(Client client)
    {
        while (_recent.TryPeek(out var oldest) && context.Tick - oldest.Tick > KeptTicks)
            _recent.Dequeue();

        var chat = client.Chat;
        if (_recent.Count == 0 || chat.NextAnnouncement == _end ||
            client is not { Welcomed: true, Player: not null, Chat.ArrivedTick: { } arrived })
            return;

        // A line without its id would be shown twice by a client whose ChatResume is still on its way.
        if (!chat.IsNumbered && context.Tick - arrived < ChatDelivery.StartTicksMax)
            return;

        foreach (var (line, position, tick) in _recent)
        {
            if (position < chat.NextAnnouncement || (!chat.IsNumbered && tick < arrived))
                continue;

            delivery.Send(client, line);
            chat.NextAnnouncement = position + 1;
        }
    }
}
