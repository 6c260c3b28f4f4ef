using System.Collections.Concurrent;
using System.Globalization;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>The planet of a game, as its first server has stored it for clients. The parts stay in memory: 34 MB at most.</summary>
internal sealed class WorldPlanet(NpgsqlDataSource database, TimeProvider time)
{
    /// <summary>A world never changes its planet, but the database may get another world.</summary>
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(30);

    private volatile Known? _known;

    /// <summary>Null for the standard planet, and in a world that no game server has opened.</summary>
    public async Task<PlanetReply?> DescribeAsync(CancellationToken cancellation) => (await ReadAsync(cancellation))?.Planet;

    /// <summary>Null if there is no such part.</summary>
    public async Task<byte[]?> ReadPartAsync(string id, int part, CancellationToken cancellation)
    {
        if (await ReadAsync(cancellation) is not { Planet: { } planet } known || planet.Id != id || part < 0 || part >= planet.Parts)
            return null;
        if (known.Parts.TryGetValue(part, out var bytes))
            return bytes;

        return await database.ReadRowsAsync(WorldSettingsSql.PlanetPart, [part], row => (byte[])row[0], cancellation) is [var stored]
            ? known.Parts[part] = stored
            : null;
    }

    private async Task<Known?> ReadAsync(CancellationToken cancellation)
    {
        var known = _known;
        if (known is not null && time.GetElapsedTime(known.At) < KnownFor)
            return known;

        var rows = await database.RunSerializableAsync(
            async (connection, token) => await SchemaStep.Planets.IsAppliedAsync(connection, token)
                ? await connection.ReadRowsAsync(WorldSettingsSql.Planet, [], Read, token)
                : [],
            cancellation);
        return _known = rows is [var planet]
            ? new Known(planet, time.GetTimestamp(), known?.Planet == planet ? known?.Parts ?? [] : [])
            : null;

        static PlanetReply? Read(NpgsqlDataReader row) => row.IsDBNull(1)
            ? null
            : new PlanetReply(
                $"{row.GetInt64(1):x16}", ((ulong)row.GetDecimal(0)).ToString(CultureInfo.InvariantCulture), (int)row.GetInt64(2));
    }

    private sealed record Known(PlanetReply? Planet, long At, ConcurrentDictionary<int, byte[]> Parts);
}

/// <summary>A game's own planet, which a client must download before it connects.</summary>
/// <param name="Id">The fingerprint of its design, as 16 hexadecimal digits.</param>
/// <param name="Seed">The world's seed, in decimal digits.</param>
/// <param name="Parts">The count of its parts.</param>
internal sealed record PlanetReply(string Id, string Seed, int Parts);
