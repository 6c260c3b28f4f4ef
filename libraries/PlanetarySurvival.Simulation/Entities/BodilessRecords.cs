using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// A region's messages, timers, parcels, owed items and visited cells, each with its own limit. Putting or removing one also writes its log
/// entry and marks it as unsaved.
/// </summary>
internal sealed class BodilessRecords(RegionLog log, UnsavedParts unsaved)
{
    /// <summary>A region that would load more is split first.</summary>
    public const int LoadedMax = Timers.ReserveMax;

    /// <summary>More than a region can load and then add within all limits.</summary>
    public const int CountMax = 4 * LoadedMax;

    private readonly RecordList<BodilessRecord> _all = new();

    public PendingMessages Messages { get; } = new();

    public Timers Timers { get; } = new();

    public Parcels Parcels { get; } = new();

    public RecordList<OwedItems> Owed { get; } = new();

    public RecordList<VisitedCells> Visits { get; } = new();

    public int Count => _all.Count;

    /// <inheritdoc cref="RecordList{TRecord}.All"/>
    public ReadOnlySpan<BodilessRecord> All => _all.All;

    /// <summary>The log entry of the last change.</summary>
    public ulong ChangedNumber { get; private set; }

    /// <summary>The log entry of the last parcel.</summary>
    public ulong DepositedNumber { get; private set; }

    /// <summary>What counts against <see cref="RegionEntities.CountMax"/> when regions merge.</summary>
    public int Weight => Math.Max(Messages.Count + Owed.Count, (Timers.Count + Visits.Count) * RegionEntities.CountMax / Timers.CountMax);

    public BodilessRecord? Find(BodyId id) => _all.Find(id);

    /// <summary>Adds a record, in the place of any with its id. The caller has checked the limit of its kind.</summary>
    public void Put(BodilessRecord record)
    {
        Detach(record.Id);
        Restore(record);
        unsaved.Entities[record.Id] = ChangedNumber = log.Entity(record.ToEntity());
        if (record is Parcel)
            DepositedNumber = ChangedNumber;
    }

    public void Put(in Message message) => Put(new PendingMessage(message));

    /// <summary>False if it is not here.</summary>
    public bool Remove(BodyId id)
    {
        if (!Detach(id))
            return false;

        unsaved.Entities[id] = ChangedNumber = log.EntityGone(id);
        return true;
    }

    /// <summary>Adds a record that the log or the checkpoint has already.</summary>
    public void Restore(BodilessRecord record)
    {
        _all.Add(record);
        switch (record)
        {
            case PendingMessage message:
                Messages.Add(message);
                break;
            case GameTimer timer:
                Timers.Add(timer);
                break;
            case ParcelRecord parcel:
                Parcels.Add(parcel);
                break;
            case OwedItems owed:
                Owed.Add(owed);
                break;
            case VisitedCells visits:
                Visits.Add(visits);
                break;
        }
    }

    private bool Detach(BodyId id)
    {
        if (_all.Find(id) is null)
            return false;

        _all.Remove(id);
        Messages.Remove(id);
        Timers.Remove(id);
        Parcels.Remove(id);
        Owed.Remove(id);
        Visits.Remove(id);
        return true;
    }
}
