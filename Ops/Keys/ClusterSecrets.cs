using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Keys;

/// <summary>Reads secrets and adds to them. A write fails if another writer was faster, and the job then starts again.</summary>
internal sealed class ClusterSecrets(IKubernetes cluster, IAnsiConsole output)
{
    /// <summary>Lists the keys that were generated in the cluster. The chart demands a copy of those before a backup leaves it.</summary>
    private const string Generated = "planetary-survival/generated";

    private const string Role = "planetary-survival/role";

    /// <summary>Returns a secret without a resource version if there is none. An empty key counts as missing, and is left out.</summary>
    public async Task<V1Secret> ReadAsync(string space, string name, CancellationToken cancellation)
    {
        try
        {
            var secret = await cluster.CoreV1.ReadNamespacedSecretAsync(name, space, cancellationToken: cancellation);
            secret.Data = secret.Data?.Where(key => key.Value is { Length: > 0 }).ToDictionary() ?? [];
            return secret;
        }
        catch (HttpOperationException problem) when (problem.Response.StatusCode == HttpStatusCode.NotFound)
        {
            return new() { Metadata = new() { Name = name, NamespaceProperty = space }, Data = new Dictionary<string, byte[]>() };
        }
    }

    /// <summary>Adds keys to a secret as <see cref="ReadAsync"/> has returned it.</summary>
    public async Task AddAsync(V1Secret secret, Dictionary<string, byte[]> keys, CancellationToken cancellation)
    {
        if (keys.Keys.FirstOrDefault(secret.Data.ContainsKey) is { } present)
            throw new InvalidOperationException($"The secret {secret.Name()} already has the key {present}.");

        // Up to 1.3, the chart labelled the secrets that it generated, and listed no keys.
        var earlier = secret.GetAnnotation(Generated)?.Split(',') ?? (secret.GetLabel(Role) is null ? [] : secret.Data.Keys);
        var change = new V1Secret
        {
            Metadata = new()
            {
                Name = secret.Name(),
                ResourceVersion = secret.ResourceVersion(),
                Annotations = new Dictionary<string, string>
                {
                    [Generated] = string.Join(',', earlier.Union(keys.Keys).Order(StringComparer.Ordinal)),
                    ["helm.sh/resource-policy"] = "keep",
                    ["argocd.argoproj.io/sync-options"] = "Prune=false",
                    ["kustomize.toolkit.fluxcd.io/prune"] = "disabled",
                },
            },
            Data = keys,
        }.Initialize();

        // RBAC can limit creation to a name only for server-side apply. A manager of its own conflicts with any key that has appeared.
        var (kind, manager) = secret.ResourceVersion() is null
            ? (V1Patch.PatchType.ApplyPatch, $"ops-keys-{Guid.NewGuid():N}")
            : (V1Patch.PatchType.MergePatch, "ops-keys");
        await cluster.CoreV1.PatchNamespacedSecretAsync(
            new V1Patch(change, kind), secret.Name(), secret.Namespace(), fieldManager: manager, cancellationToken: cancellation);
        output.Say($"Added to {secret.Namespace()}/{secret.Name()}: {string.Join(", ", keys.Keys)}.");
    }
}
