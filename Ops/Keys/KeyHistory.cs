using System.Text.RegularExpressions;
using k8s;
using k8s.Models;

namespace PlanetarySurvival.Ops.Keys;

/// <summary>
/// Tells the volumes of a world from those of a new installation, which Kubernetes creates while the job starts. The job's service
/// account is created before them, and no pod starts without keys. So a volume is empty if it is not older than that account, and the
/// account has no record of keys.
/// </summary>
internal sealed partial class KeyHistory(IKubernetes cluster, string space)
{
    private const string Account = "ops-keys";
    private const string HadKeys = "planetary-survival/had-keys";

    public async Task<bool> HasWorldAsync(CancellationToken cancellation)
    {
        var account = await cluster.CoreV1.ReadNamespacedServiceAccountAsync(Account, space, cancellationToken: cancellation);
        var claims = await cluster.CoreV1.ListNamespacedPersistentVolumeClaimAsync(space, cancellationToken: cancellation);
        return claims.Items.Any(claim => WorldClaim().IsMatch(claim.Name())
            && (account.GetAnnotation(HadKeys) is not null || claim.CreationTimestamp() < account.CreationTimestamp()));
    }

    public Task RecordKeysAsync(CancellationToken cancellation)
    {
        var change = new V1ServiceAccount { Metadata = new() { Annotations = new Dictionary<string, string> { [HadKeys] = "true" } } };
        return cluster.CoreV1.PatchNamespacedServiceAccountAsync(
            new V1Patch(change, V1Patch.PatchType.MergePatch), Account, space, fieldManager: Account, cancellationToken: cancellation);
    }

    [GeneratedRegex(@"^data-(cockroachdb|game-server|mesh-coordinator)-\d+$")]
    private static partial Regex WorldClaim();
}
