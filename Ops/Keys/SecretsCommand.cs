using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using k8s;
using k8s.Autorest;
using k8s.Exceptions;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Keys;

/// <summary><c>ops secrets</c>: the chart's job that generates keys and certificates in the cluster. It never replaces one.</summary>
internal static partial class SecretsCommand
{
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var space = new Option<string>("--namespace") { Description = "The mesh's namespace.", Required = true };
        var keys = new Option<WantedKeys[]>("--keys")
        {
            Description = "NAMESPACE/SECRET=KEY,KEY: random keys that a secret must have. Can be repeated.",
            CustomParser = result => Parse(result, KeysForm(), "NAMESPACE/SECRET=KEY,KEY", match =>
                new WantedKeys(match.Groups[1].Value, match.Groups[2].Value, match.Groups[3].Value.Split(','))),
        };
        var certificates = new Option<WantedCertificate[]>("--certificate")
        {
            Description = "SECRET=USER,HOST,HOST: an internal certificate. One without hosts is for clients. Can be repeated.",
            CustomParser = result => Parse(result, CertificateForm(), "SECRET=USER,HOST,HOST", match =>
                new WantedCertificate(match.Groups[1].Value, match.Groups[2].Value, match.Groups[3].Value.Split(',')[1..])),
        };
        var command = new Command("secrets", "Adds missing keys and certificates to a cluster's secrets. The chart runs it as a job.")
        {
            space, keys, certificates,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            try
            {
                using var cluster = new Kubernetes(Access());
                var secrets = new ClusterSecrets(cluster, output);
                var mesh = parsed.GetRequiredValue(space);
                await new RandomKeys(secrets, new KeyHistory(cluster, mesh)).AddAsync(parsed.GetValue(keys) ?? [], cancellation);
                await new InternalCertificates(secrets, mesh).AddAsync(parsed.GetValue(certificates) ?? [], cancellation);
                output.Say("The secrets are complete.");
            }
            catch (HttpOperationException problem)
            {
                throw new CommandException(ExitCode.Refused, $"The API server refused a request: {problem.Response.Content}", problem);
            }
            catch (KubeConfigException problem)
            {
                throw new CommandException(ExitCode.Usage, $"Run this command in a pod, or set KUBECONFIG. {problem.Message}", problem);
            }
            catch (OperationCanceledException problem) when (!cancellation.IsCancellationRequested)
            {
                throw new CommandException(ExitCode.Unreachable, "The API server did not answer. Check platform.networks.", problem);
            }
        });
    }

    // Not the home folder's kubeconfig: its current context may be any cluster.
    private static KubernetesClientConfiguration Access() => Environment.GetEnvironmentVariable("KUBECONFIG") is { Length: > 0 } file
        ? KubernetesClientConfiguration.BuildConfigFromConfigFile(file)
        : KubernetesClientConfiguration.InClusterConfig();

    private static T[] Parse<T>(ArgumentResult result, Regex form, string example, Func<Match, T> read)
    {
        var matches = result.Tokens.Select(token => form.Match(token.Value)).ToList();
        if (matches.All(match => match.Success))
            return [.. matches.Select(read)];

        result.AddError($"{result.Argument.Name} must have the form {example}.");
        return [];
    }

    [GeneratedRegex(@"^([a-z0-9-]+)/([a-z0-9.-]+)=([\w.-]+(?:,[\w.-]+)*)$")]
    private static partial Regex KeysForm();

    [GeneratedRegex(@"^([a-z0-9.-]+)=([\w-]+)((?:,[\w*.-]+)*)$")]
    private static partial Regex CertificateForm();
}
