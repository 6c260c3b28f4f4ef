using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>What the database has of structures when all players have left, against what those who built them were told.</summary>
internal static class StandingStructures
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Compares until everything agrees, since servers save now and then, or for as long as that may take.</summary>
    public static async Task<EstateCheck> CompareAsync(NpgsqlDataSource database, IReadOnlyList<EstateReport> estates, TimeSpan patience)
    {
        for (var until = DateTimeOffset.UtcNow + patience; ; await Task.Delay(Pause))
        {
            var lumps = await ReadAsync(database);
            var check = estates.Where(estate => estate.IsKnown).Aggregate(default(EstateCheck), (sum, estate) => sum + Compare(estate, lumps));
            if (check is { Lost: 0, Doubled: 0 } || DateTimeOffset.UtcNow > until)
                return check;
        }
    }

    private static EstateCheck Compare(EstateReport estate, IEnumerable<EntityRecord> lumps)
    {
        var there = new MaterialAmounts();
        var (found, strange) = (new HashSet<ulong>(), 0);
        foreach (var lump in lumps.Where(lump => lump.Structure?.Owner == new PlayerId(estate.Owner)))
        {
            if (estate.Standing.ContainsKey(lump.Body.Id.Value) && found.Add(lump.Body.Id.Value))
                GameContent.Standard.AddMaterials(ref there, lump.Items(GameContent.Standard).Inventory);
            else
                strange++;
        }

        return estate.Compare(there, DateTimeOffset.UtcNow) + new EstateCheck(0, estate.Standing.Count - found.Count, estate.HasStrays ? 0 : strange, 0, 0);
    }

    private static async Task<IReadOnlyList<EntityRecord>> ReadAsync(NpgsqlDataSource database)
    {
        var lumps = new List<EntityRecord>();
        await using var command = database.CreateCommand("SELECT state FROM region_lumps");
        await using var reader = await command.ExecuteReaderAsync();
        while (await reader.ReadAsync())
            lumps.Add(Read(reader.GetFieldValue<byte[]>(0)));
        return lumps;
    }

    private static EntityRecord Read(byte[] state)
    {
        var reader = new WireReader(state);
        var lump = EntityFormat.Read(ref reader);
        return reader.Complete ? lump : throw new InvalidDataException($"A lump of {state.Length} bytes cannot be read.");
    }
}
