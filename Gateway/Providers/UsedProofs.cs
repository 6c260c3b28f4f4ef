using System.Security.Cryptography;
using System.Text;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Lets a proof serve one request, at whichever gateway. The database has a hash of each one that did.</summary>
internal sealed class UsedProofs(NpgsqlDataSource database)
{
    public static readonly string DeleteOlder = Retention.DeleteOldest("used_proofs", "hash", "used_at", "1000");

    /// <summary>An ID token is accepted for a day at most. Steam decides that for its tickets, so this leaves a wide margin.</summary>
    public static readonly TimeSpan KeptFor = TimeSpan.FromDays(30);

    private const string Insert = "INSERT INTO used_proofs (hash) VALUES ($1) ON CONFLICT (hash) DO NOTHING";

    /// <summary>Uses a proof up. Returns the problem to answer with if it has been used. Throws what the database throws.</summary>
    public async Task<IResult?> UseAsync(VerifiedProof proof, int refusedStatus, CancellationToken cancellation)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{proof.Identity.Provider}\n{proof.Identity.Subject}\n{proof.Fingerprint}"));
        return await database.ChangeRowsAsync(Insert, [hash], cancellation) == 0
            ? Problems.Of(refusedStatus, "The proof has been used. Get a new one for each request.")
            : null;
    }
}
