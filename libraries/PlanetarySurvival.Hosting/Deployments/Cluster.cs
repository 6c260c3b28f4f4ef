using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Hosting.Engines;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>Runs kubectl and Helm against one context, even if the current one changes meanwhile. Their output is not logged.</summary>
internal sealed record Cluster(string Context, string Server, CancellationToken Cancellation)
{
    private const string Remedy = "Set Deploy:Context to one of 'kubectl config get-contexts', or KUBECONFIG to the cluster's file.";

    /// <summary>Reads the kubeconfig, without calling the cluster.</summary>
    /// <exception cref="DistributedApplicationException">A tool or the context is missing.</exception>
    public static async Task<Cluster> FindAsync(string? context, CancellationToken cancellation)
    {
        Array.ForEach(["helm", "kubectl"], tool => PathOf(tool));
        try
        {
            string[] view = ["config", "view", "--minify", "--output=json", $"--context={context}"];
            var found = JsonNode.Parse(await RunKubectlAsync(view, null, cancellation))!;
            return new((string)found["current-context"]!, (string)found["clusters"]![0]!["cluster"]!["server"]!, cancellation);
        }
        catch (DistributedApplicationException problem)
        {
            throw new DistributedApplicationException($"No Kubernetes cluster is selected. {Remedy} {problem.Message}");
        }
    }

    /// <exception cref="DistributedApplicationException">The cluster does not answer.</exception>
    public async Task CheckAsync()
    {
        try
        {
            await KubectlAsync(["get", "--raw=/api"]);
        }
        catch (DistributedApplicationException problem)
        {
            throw new DistributedApplicationException($"The cluster {this} cannot be reached. {Remedy} {problem.Message}");
        }
    }

    public Task<string> KubectlAsync(string[] arguments, string? input = null) =>
        RunKubectlAsync([.. arguments, $"--context={Context}", "--request-timeout=30s"], input, Cancellation);

    /// <exception cref="DistributedApplicationException">Helm fails. The message has all its errors, however long.</exception>
    public async Task<string> HelmAsync(string[] arguments, string? input = null)
    {
        var (exitCode, lines) = await ShortCommand.CaptureAsync(
            new(PathOf("helm"), [.. arguments, $"--kube-context={Context}"]), input, NullLogger.Instance, Cancellation);
        return exitCode == 0
            ? lines.Text(standardError: false)
            : throw new DistributedApplicationException($"'helm {arguments[0]}' failed:{Environment.NewLine}{lines.Text(standardError: true)}");
    }

    public override string ToString() => $"'{Context}' ({Server})";

    private static Task<string> RunKubectlAsync(string[] arguments, string? input, CancellationToken cancellation) =>
        ShortCommand.RunAsync(PathOf("kubectl"), arguments, ".", input, NullLogger.Instance, cancellation);

    private static string PathOf(string tool) => SearchPath.FindCommand(tool) ?? throw new DistributedApplicationException(
        $"{tool} is not installed. 'aspire deploy' needs kubectl, and Helm 3.14 or later, on the PATH.");
}
