namespace PlanetarySurvival.AppHost.Tests.Publishing;

// A file of its own, because Integration.Tests links ClusterObjects.cs without Published.
internal sealed partial class ClusterObjects
{
    /// <summary>The repository's chart as Helm renders it for an install on Kubernetes 1.34, with a file of <c>values</c> and <c>--set</c>.</summary>
    public static async Task<ClusterObjects> RenderAsync(string values, string set = "", params string[] more) => new(await Published.ToolAsync(
        "helm", ["template", "planet", Published.Chart, "--kube-version=1.34.0", $"--values={Published.Values(values)}", $"--set={set}", .. more]));

    /// <summary>As an upgrade, because an install refuses the placeholders in these values.</summary>
    public static Task<ClusterObjects> DevelopmentAsync() => RenderAsync("development", "", "--is-upgrade");
}
