using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Collects the parcels for this server's regions (rule G11). A parcel's content and its <see cref="Receipt"/> share a log frame, and the
/// receipt stays until the database no longer offers the parcel.
/// </summary>
internal sealed class ParcelPoll(TickContext context, OwnedRegions regions, PlayerRoster players)
{
    private const uint TicksPerPoll = ProtocolLimits.TickRate / 2;

    /// <summary>Without players, only parcels that are due can be expected.</summary>
    private const uint TicksPerQuietPoll = 2 * ProtocolLimits.TickRate;

    /// <summary>For each region and poll.</summary>
    private const int CollectedMax = 128;

    /// <summary>A later checkpoint then removes many saved records at once.</summary>
    private const uint KeptTicks = 60 * ProtocolLimits.TickRate;

    private bool _isInFlight;
    private bool _hasFoundParcels;
    private uint _askedTick;

    public void Step()
    {
        var pause = players.Count > 0 || _hasFoundParcels ? TicksPerPoll : TicksPerQuietPoll;
        if (context.Game is not { } game || _isInFlight || context.Tick - _askedTick < pause)
            return;

        _askedTick = context.Tick;
        var collectors = new List<ParcelCollector>();
        foreach (var region in regions)
        {
            if (!region.IsAuthoritative || region.Lifecycle.IsQuiescing)
                continue;

            ForgetSaved(region);
            if (Math.Min(CollectedMax, RoomIn(region)) is > 0 and var room)
                collectors.Add(new ParcelCollector(region.Id, region.Epoch, room, RecipientsIn(region, game)));
        }

        _isInFlight = collectors.Count > 0;
        if (_isInFlight)
            context.Output.Requests.Add(new CollectParcels(collectors, context.RunningMilliseconds));
    }

    public void Collected(ParcelsCollected answer)
    {
        _isInFlight = false;
        _hasFoundParcels = answer.Rows?.Count > 0;
        foreach (var collector in answer.Request.Regions)
        {
            if (regions.Of(collector.Region) is not { IsAuthoritative: true } region || region.Epoch != collector.Epoch)
                continue;

            foreach (var row in answer.Rows?[region.Id] ?? [])
            {
                if (RoomIn(region) > 0 && StoredRows.ParcelOf(row) is Parcel parcel && region.Bodiless.Find(parcel.Id) is null or Parcel)
                    Collect(region, parcel);
            }
        }
    }

    private static int RoomIn(OwnedRegion region) => Math.Min(region.Bodiless.Messages.RoomForArrivals, region.Bodiless.Parcels.Room);

    // An entity's revision rises when it is grabbed.
    private static ulong[] RecipientsIn(OwnedRegion region, GameDefinition game)
    {
        if (region.Players.Count == 0)
            return [];

        var released = Enumerable.Range(0, game.HasHoldableTypes ? region.Entities.FreeCount : 0).Select(row => region.Entities[row])
            .Where(entity => entity.Revision > 0 && entity.TypeIn(game) is { IsHoldable: true });
        return
        [
            .. region.Players.Where(player => player is { IsInGame: true, HasTransfer: false }).Select(player => player.Id.Value),
            .. released.Select(entity => entity.Body.Id.Value),
        ];
    }

    // No read is in flight, so the next one sees what is saved.
    private void ForgetSaved(OwnedRegion region)
    {
        var parcels = region.Bodiless.Parcels;
        var kept = parcels.Room < Parcels.CountMax / 2 ? 0 : KeptTicks;
        for (var row = parcels.Count - 1; row >= 0 && !region.Dependencies.NeedsRewrite; row--)
        {
            var record = parcels.All[row];
            if (!region.Unsaved.Entities.ContainsKey(record.Id) && context.Tick - (record.SavedTick ??= context.Tick) >= kept)
                region.Bodiless.Remove(record.Id);
        }
    }

    private void Collect(OwnedRegion region, Parcel parcel)
    {
        var (id, message) = (region.NextBody(), parcel.Message);
        region.Bodiless.Put(new Receipt(parcel.Id, region.Origin));
        if (parcel.Inner is not GameTimer timer)
            region.Bodiless.Put(message with { Id = id, Place = region.Inside(parcel.Home) });
        else if (timer.Carrier is { } carrier && region.TryGetResident(carrier, out var entity))
            region.Bodiless.Put(timer.At(region.Inside(entity.Body.Place), id));
        else if (context.RunningMilliseconds < parcel.DueAt)
            region.Bodiless.Put(new Parcel(timer.At(region.Inside(timer.Place), id), parcel.Cause, parcel.DueAt));
        else
            region.Bodiless.Put(message.ReturningFrom(context.RunningMilliseconds) with { Id = id, Place = region.Inside(parcel.Home) });
    }
}
