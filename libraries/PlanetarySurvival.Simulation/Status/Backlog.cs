using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>What waits in a server's regions, for metrics. The tick writes it once a second, and other threads read it.</summary>
internal sealed class Backlog(TickContext context, OwnedRegions regions)
{
    private readonly float[] _late = new float[256];

    public Occupancy Timers { get; private set; }

    public Occupancy Messages { get; private set; }

    public Occupancy NamedEntities { get; private set; }

    /// <summary>By the number of the game's message, how long the oldest has been stuck. Orders and returned items count as 0.</summary>
    public float[] LateSeconds { get; } = new float[256];

    public void Step()
    {
        if (context.Game is null || context.Tick % ProtocolLimits.TickRate != 0)
            return;

        Occupancy timers = default, messages = default, named = default;
        Array.Clear(_late);
        foreach (var region in regions)
        {
            timers = timers.With(region.Bodiless.Timers.Count, Messaging.Timers.CountMax);
            messages = messages.With(region.Bodiless.Messages.Count, PendingMessages.CountMax);

            // Named entities are in the eight regions that meet at the planet's centre.
            if (region.Id.Around(0).DistanceMetres(default) < 1)
                named = named.With(region.Entities.Game.Count, RegionEntities.CountMax);
            NoteLate(region.Bodiless);
        }

        Timers = timers;
        Messages = messages;
        NamedEntities = named;
        _late.CopyTo(LateSeconds, 0);
    }

    private void NoteLate(BodilessRecords records)
    {
        var now = context.Date.ToUnixTimeMilliseconds();
        if (records.Timers.DueBy(now) is { } next)
            NoteLate(next.Message, (now - next.DueAt) / 1000f);
        foreach (var timer in records.Timers.WaitingCount > 0 ? records.Timers.All : [])
            NoteLate(timer.Message, timer.IsStuck ? (now - timer.DueAt) / 1000f : 0);
        foreach (var pending in records.Messages.All)
            NoteLate(pending.Message, pending.IsStuck ? (float)(context.Tick - pending.SinceTick ?? 0) / ProtocolLimits.TickRate : 0);
    }

    private void NoteLate(in Message message, float seconds)
    {
        var number = message.IsOfGame ? message.Number : 0;
        _late[number] = Math.Max(_late[number], seconds);
    }
}

/// <summary>How many of something a server's regions hold, and the share of its limit that the fullest region uses.</summary>
internal readonly record struct Occupancy(int Count, float Share)
{
    public Occupancy With(int count, int limit) => new(Count + count, Math.Max(Share, (float)count / limit));
}
