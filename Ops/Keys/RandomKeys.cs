using System.Security.Cryptography;
using System.Text;
using k8s.Models;

namespace PlanetarySurvival.Ops.Keys;

/// <summary>Adds the random keys that secrets lack.</summary>
internal sealed class RandomKeys(ClusterSecrets secrets, KeyHistory history)
{
    // Letters and digits need no escaping in a connection string or a URL.
    private const string Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private const int Length = 48;

    // Stored data is encrypted with these. Any other key can be replaced by a new one.
    private static readonly string[] Irreplaceable = ["account-keys", "backup-key"];

    /// <exception cref="CommandException">A world has lost a key that cannot be replaced.</exception>
    public async Task AddAsync(IReadOnlyList<WantedKeys> wanted, CancellationToken cancellation)
    {
        foreach (var one in wanted)
        {
            var secret = await secrets.ReadAsync(one.Namespace, one.Secret, cancellation);
            var missing = one.Keys.Except(secret.Data.Keys).ToList();
            var lost = missing.Intersect(Irreplaceable).ToList();
            if (lost.Count > 0 && await history.HasWorldAsync(cancellation))
                throw Refusal(secret, lost);

            if (missing.Count > 0)
                await secrets.AddAsync(secret, missing.ToDictionary(key => key, _ => Draw()), cancellation);
            if (one.Keys.Intersect(Irreplaceable).Any())
                await history.RecordKeysAsync(cancellation);
        }
    }

    private static byte[] Draw() => Encoding.ASCII.GetBytes(RandomNumberGenerator.GetString(Alphabet, Length));

    private static CommandException Refusal(V1Secret secret, List<string> lost) => new(ExitCode.Refused, $"""
        The namespace {secret.Namespace()} has a world's volumes, but {secret.Name()} lacks {string.Join(" and ", lost)}.
        With new keys, nobody could log in or read a backup. If you do not need that world, delete its volumes. Otherwise add your copies:
          kubectl -n {secret.Namespace()} create secret generic {secret.Name()} --from-file={string.Join(" --from-file=", lost)} \
            --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -
        Then delete this job, and apply the chart again.
        """);
}

/// <summary>The random keys that a secret must have.</summary>
internal sealed record WantedKeys(string Namespace, string Secret, string[] Keys);
