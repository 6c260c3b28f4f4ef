using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>Removes the item drops and entities whose <see cref="Expiry"/> has come, awake or asleep.</summary>
internal static class Lifetimes
{
    private const uint TicksPerSweep = ProtocolLimits.TickRate / 3;

    /// <summary>For each sweep, so that a region which opens after a month has no long tick.</summary>
    private const int RemovalsMax = 256;

    public static void Step(OwnedRegion region, TickContext context, Transaction transaction)
    {
        var entities = region.Entities;
        var now = context.RunningTime.ToUnixTimeSeconds();
        if (context.Tick % TicksPerSweep != 0 || now < entities.NextExpiry)
            return;

        var expired = default(List<EntityRecord>);
        entities.NextExpiry = Expiry.Never;
        for (var row = 0; row < entities.ActiveCount; row++)
        {
            // One that is being transferred expires where it ends up.
            var entity = entities[row];
            if (entity.ExpiresAt <= now && expired?.Count != RemovalsMax && region.TryGetResident(entity.Body.Id, out _))
                (expired ??= []).Add(entity);
            else
                entities.NextExpiry = Math.Min(entities.NextExpiry, entity.ExpiresAt);
        }

        for (var i = 0; i < expired?.Count; i++)
        {
            var (id, isGoods) = (expired[i].Body.Id, !expired[i].IsOfGame);
            entities.TryGet(id, out var entity);
            if (isGoods || (entity.TypeIn(context.Game!) is null && entity.Items(context.Content).IsEmpty))
            {
                entities.Remove(id);
                Report(region, context, transaction, isGoods ? new() { Taken = entity.Items(context.Content) } : new() { Despawned = 1 });
            }
            else if (!transaction.TryExpire(region, entity))
            {
                entities.NextExpiry = 0;
                continue;
            }

            if (!isGoods)
                context.Output.Requests.Add(new Expired(entity.TypeIn(context.Game!)?.Name ?? $"#{entity.Type}", 1, IsItem: false));
        }
    }

    /// <summary>Accounts for what has expired without a handler.</summary>
    public static void Report(OwnedRegion region, TickContext context, Transaction transaction, in GameEffects effects)
    {
        transaction.Committed?.Invoke(region, effects);
        foreach (var (item, units) in effects.Taken)
            context.Output.Requests.Add(new Expired(context.Content.FindItem(item)?.Name ?? $"#{item.Number}", units, IsItem: true));
    }
}

/// <summary>So many units of an item, or entities of a type, have reached the end of their lifetime.</summary>
public sealed record Expired(string Name, uint Count, bool IsItem) : SimulationEvent;
