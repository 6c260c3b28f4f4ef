using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulator;

/// <summary>As <c>ParcelTable</c>. Collected rows are never forgotten.</summary>
internal sealed class ParcelRows
{
    /// <summary>By id; null for one that is collected.</summary>
    public SortedDictionary<ulong, ParcelRow?> All { get; } = [];

    public IEnumerable<ParcelRow> Waiting => All.Values.OfType<ParcelRow>();

    public ILookup<RegionId, EntitySave> Collect(CollectParcels request)
    {
        var asked = request.Regions.SelectMany(region => region.Recipients).ToHashSet();
        var rows = Waiting.Where(row => asked.Contains(row.Recipient) || row.DueAt <= request.Now).OrderBy(row => row.DueAt).ToArray();
        var claimed = new List<(RegionId Region, EntitySave Row)>();
        foreach (var region in request.Regions)
        {
            foreach (var (recipient, count) in region.Shares(rows.Select(row => row.Recipient).ToHashSet()))
            {
                foreach (var row in rows.Where(row => All[row.Save.Id]!.Recipient == recipient).Take(count))
                    Claim(region, row with { Cell = region.Cell, DueAt = Math.Min(row.DueAt, request.Now) });
            }

            foreach (var row in rows.Select(row => All[row.Save.Id]!)
                .Where(row => row.DueAt <= request.Now && row.Cell.Overlaps(region.Region)).Take(region.DueMax))
                Claim(region, row);
        }

        return claimed.ToLookup(pair => pair.Region, pair => pair.Row);

        void Claim(ParcelCollector region, ParcelRow row)
        {
            All[row.Save.Id] = row with { Recipient = 0 };
            claimed.Add((region.Region, row.Save));
        }
    }

    /// <summary>Makes a list of all regions' records hold each parcel once: its region may have it, the table, or both.</summary>
    public void AddTo(List<EntityRecord> entities)
    {
        var records = entities.Where(entity => !entity.HasBody).Select(entity => BodilessFormat.Read(entity))
            .OfType<ParcelRecord>().ToArray();
        var collected = records.OfType<Receipt>().Select(receipt => receipt.Id).ToHashSet();
        var ids = records.Select(record => record.Id).ToHashSet();
        entities.RemoveAll(entity => ids.Contains(entity.Body.Id));
        entities.AddRange(records.Where(record => !All.ContainsKey(record.Id.Value))
            .Concat(Waiting.Select(row => StoredRows.ParcelOf(row.Save)!))
            .Where(parcel => !collected.Contains(parcel.Id)).Select(parcel => parcel.ToEntity()));
    }

    public void Write(EntitySave row)
    {
        var record = StoredRows.ParcelOf(row);
        if (record is Parcel parcel)
            All.TryAdd(row.Id, new ParcelRow(row, parcel.Recipient.Value, parcel.Cell, parcel.DueAt));
        else if (record is Receipt)
            All[row.Id] = null;
    }
}

internal sealed record ParcelRow(EntitySave Save, ulong Recipient, RegionId Cell, long DueAt);
