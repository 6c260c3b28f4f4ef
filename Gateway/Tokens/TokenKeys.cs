using System.Security.Cryptography;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Tokens;
using Npgsql;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tokens;

/// <summary>
/// The keys that sign the tokens of players. They stand in the database, the same for all gateways. Whoever finds none there, or only old ones, makes the next.
/// All gateways know it before the first of them signs with it, and the one before it until the last of its tokens has run out.
/// </summary>
internal sealed partial class TokenKeys(
    NpgsqlDataSource database, AccountSeal seal, IOptions<JwtOptions> options, TimeProvider time, ILogger<TokenKeys> logger) : IDisposable
{
    /// <summary>How long a gateway believes what it has read.</summary>
    private static readonly TimeSpan ReadEvery = TimeSpan.FromMinutes(1);

    /// <summary>How old a key is when it begins to sign: all have read it then, even if the database was away for a while or their clocks differ.</summary>
    private static readonly TimeSpan KnownBefore = TimeSpan.FromMinutes(5);

    private readonly SemaphoreSlim _turn = new(1);
    private volatile Known _known = new([], DateTimeOffset.MinValue);

    // A date further ahead is from before the clock was set back.
    private bool IsFresh => _known.Until - time.GetUtcNow() is { Ticks: > 0 } left && left <= ReadEvery;

    /// <summary>All keys whose tokens may still be good, the newest first; at least one. Throws what the database throws.</summary>
    public async Task<IReadOnlyList<TokenKey>> AllAsync(CancellationToken cancellation)
    {
        if (IsFresh)
            return _known.Keys;

        await _turn.WaitAsync(cancellation);
        try
        {
            if (!IsFresh)
                _known = new Known(await database.RunSerializableAsync(ReadAsync, cancellation), time.GetUtcNow() + ReadEvery);
        }
        catch (NpgsqlException problem) when (_known.Keys.Count > 0)
        {
            Log.CannotRead(logger, problem.Message);
            _known = _known with { Until = time.GetUtcNow() + ReadEvery };
        }
        finally
        {
            _turn.Release();
        }

        return _known.Keys;
    }

    /// <summary>The key that signs now.</summary>
    public async Task<TokenKey> SigningAsync(CancellationToken cancellation)
    {
        var keys = await AllAsync(cancellation);
        var knownToAll = time.GetUtcNow() - KnownBefore;
        return keys.FirstOrDefault(key => key.MadeAt <= knownToAll) ?? keys[^1];
    }

    public void Dispose() => _turn.Dispose();

    private async Task<IReadOnlyList<TokenKey>> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        // A key with a date in the future would stop the rotation until then.
        var now = MeshClock.IsConfirmed(time)
            ? time.GetUtcNow()
            : (await connection.ReadRowsAsync("SELECT now()", [], row => row.GetFieldValue<DateTimeOffset>(0), cancellation))[0];
        var runOut = now - (2 * KnownBefore) - options.Value.Lifetime;
        var keys = await SelectAsync(connection, cancellation);

        // Who knew the keys of accounts, and may know them no more, may have opened this one as well. But gateways that are started anew one by one disagree
        // about which of those is the newest, so this is no reason to replace a key that was just made.
        if (keys is not [var newest, ..] || newest.MadeAt <= now - options.Value.KeyAgeMax || (!newest.IsSealedByNewest && newest.MadeAt <= runOut))
            keys.Insert(0, await InsertAsync(connection, now, cancellation));

        // The newest of those that have signed for longer than any token lives is the last one that is needed.
        var last = keys.FindIndex(key => key.MadeAt <= runOut);
        if (last >= 0 && last < keys.Count - 1)
        {
            keys.RemoveRange(last + 1, keys.Count - last - 1);
            await using var delete = new NpgsqlCommand(TokenKeysSql.DeleteOlder, connection)
            {
                Parameters = { new() { Value = keys[last].MadeAt } },
            };
            await delete.ExecuteNonQueryAsync(cancellation);
        }

        return keys;
    }

    /// <summary>Without those that were sealed with keys that are gone.</summary>
    private async Task<List<TokenKey>> SelectAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var select = new NpgsqlCommand(TokenKeysSql.NewestFirst, connection);
        await using var reader = await select.ExecuteReaderAsync(cancellation);
        var keys = new List<TokenKey>();
        while (await reader.ReadAsync(cancellation))
        {
            if (seal.IsKnown(reader.GetString(1)))
                keys.Add(Open(reader.GetGuid(0), reader.GetString(1), reader.GetFieldValue<DateTimeOffset>(2)));
        }

        return keys;
    }

    private async Task<TokenKey> InsertAsync(NpgsqlConnection connection, DateTimeOffset now, CancellationToken cancellation)
    {
        using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var id = Guid.NewGuid();
        var stored = seal.Seal(id, pair.ExportPkcs8PrivateKeyPem());
        await using var insert = new NpgsqlCommand(TokenKeysSql.Insert, connection)
        {
            Parameters = { new() { Value = id }, new() { Value = stored }, new() { Value = now } },
        };
        await insert.ExecuteNonQueryAsync(cancellation);
        return Open(id, stored, now);
    }

    private TokenKey Open(Guid id, string stored, DateTimeOffset madeAt)
    {
        var pair = ECDsa.Create();
        pair.ImportFromPem(seal.Open(id, stored));
        return new TokenKey(new ECDsaSecurityKey(pair) { KeyId = $"{id:n}" }, madeAt, seal.IsNewest(stored));
    }

    private sealed record Known(IReadOnlyList<TokenKey> Keys, DateTimeOffset Until);

    private static partial class Log
    {
        [LoggerMessage(4140, LogLevel.Warning, "Cannot read the token signing keys from the database; using the cached keys. {Problem}")]
        public static partial void CannotRead(ILogger logger, string problem);
    }
}

/// <summary>A key that signs tokens, and whether the newest of the keys of accounts seals it.</summary>
internal sealed record TokenKey(ECDsaSecurityKey Pair, DateTimeOffset MadeAt, bool IsSealedByNewest)
{
    /// <summary>What others need to check a token, and nothing else.</summary>
    public PublicKey Public
    {
        get
        {
            var point = Pair.ECDsa.ExportParameters(includePrivateParameters: false).Q;
            return new PublicKey(
                "EC", "P-256", "sig", SecurityAlgorithms.EcdsaSha256, Pair.KeyId, Base64UrlEncoder.Encode(point.X), Base64UrlEncoder.Encode(point.Y));
        }
    }
}

/// <summary>The public half of a key, as a JSON Web Key (RFC 7517).</summary>
internal sealed record PublicKey(string Kty, string Crv, string Use, string Alg, string Kid, string X, string Y);

/// <summary>A JSON Web Key Set.</summary>
internal sealed record TokenKeysReply(IReadOnlyList<PublicKey> Keys);
