using System.Text.Json;
using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.ServiceDefaults;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>Writes the programs of the graph as a Helm chart: their templates, <c>values.yaml</c> and <c>Chart.yaml</c>.</summary>
internal sealed partial class ChartWriter(string folder, DistributedApplicationExecutionContext execution)
{
    /// <summary>Replaces the templates of a chart that is in the folder already.</summary>
    /// <exception cref="DistributedApplicationException">A setting cannot be deployed, or the folder has templates of something that is no chart.</exception>
    public async Task WriteAsync(IEnumerable<ProjectResource> programs, CancellationToken cancellationToken)
    {
        var (templates, chart) = (Path.Combine(folder, "templates"), Path.Combine(folder, "Chart.yaml"));
        if (Directory.Exists(templates) && !File.Exists(chart))
            throw new DistributedApplicationException($"Refusing to overwrite '{folder}': it has a templates folder but no Chart.yaml, so it is not a chart.");

        var described = new List<(KubernetesResource Objects, Dictionary<string, string> Settings)>();
        foreach (var program in programs.OrderBy(program => program.Name, StringComparer.Ordinal))
            described.Add(await DescribeAsync(program, cancellationToken));

        if (Directory.Exists(templates))
            Directory.Delete(templates, recursive: true);
        foreach (var (objects, _) in described)
            WriteTemplates(Path.Combine(templates, objects.Name), objects);

        Save(chart, Yaml(JsonSerializer.Serialize(new
        {
            apiVersion = "v2",
            name = "planetary-survival",
            version = ProductVersion.Text,
            kubeVersion = ">= 1.18.0-0",
            description = "The Planetary Survival game server mesh",
            type = "application",
            keywords = (string[])["aspire", "kubernetes"],
            appVersion = ProductVersion.Text,
            deprecated = false,
        })));
        Save(Path.Combine(folder, "values.yaml"), Yaml(JsonSerializer.Serialize(new
        {
            parameters = described.Select(one => one.Objects).ToDictionary(
                one => one.Key, one => new Dictionary<string, string> { [$"{one.Key}_image"] = $"{one.Name}:latest" }),
            secrets = new { },
            config = described.ToDictionary(one => one.Objects.Key, one => one.Settings),
        })));
    }

    private async Task<(KubernetesResource, Dictionary<string, string>)> DescribeAsync(ProjectResource program, CancellationToken cancellationToken)
    {
        var resolved = await ExecutionConfigurationBuilder.Create(program).WithEnvironmentVariablesConfig()
            .BuildAsync(execution, NullLogger.Instance, cancellationToken);
        if (resolved.Exception is { } problem)
            throw new DistributedApplicationException($"Resource '{program.Name}': {problem.Message}", problem);

        var variables = resolved.EnvironmentVariablesWithUnprocessed.ToLookup(one => ClusterSecrets.IsSecret(one.Key, one.Value.Unprocessed));
        var settings = variables[false].ToDictionary(one => one.Key, one => Literal(program, one.Key, one.Value.Processed));

        var objects = new KubernetesResource(program, settings);
        foreach (var shape in program.Annotations.OfType<KubernetesShape>())
            shape.Apply(objects);
        objects.GiveSecrets(variables[true].Select(one => (one.Key, one.Value.Unprocessed)));
        return (objects, settings);
    }

    /// <summary>Resolves the manifest expression for a port of the program itself. Addresses of other programs come from the platform's chart.</summary>
    private static string Literal(ProjectResource program, string name, string value) => Expression().Replace(value, match =>
        program.Annotations.OfType<EndpointAnnotation>().FirstOrDefault(one => match.Value == $"{{{program.Name}.bindings.{one.Name}.targetPort}}") is { } own
            ? $"{own.TargetPort}"
            : throw new DistributedApplicationException($"Resource '{program.Name}': the chart cannot express {match.Value} in {name}."));

    private static void WriteTemplates(string folder, KubernetesResource objects)
    {
        (string File, IKubernetesObject<V1ObjectMeta> Value)[] parts =
        [
            (objects.Workload.Initialize().Kind.ToLowerInvariant(), objects.Workload), ("service", objects.Service), ("config", objects.ConfigMap),
            .. objects.AdditionalResources.Select(one => (one.Name(), one)),
        ];
        foreach (var (file, value) in parts)
        {
            value.Metadata.NamespaceProperty = Platform.Value("namespace");
            Save(Path.Combine(folder, $"{file}.yaml"), "---\n" + Yaml(KubernetesJson.Serialize(value.Initialize())));
        }
    }

    /// <summary>JSON is YAML: it is only restyled. Strings keep their double quotes, within which Helm fills in its values.</summary>
    private static string Yaml(string json)
    {
        var (stream, text) = (new YamlStream(), new StringWriter { NewLine = "\n" });
        stream.Load(new StringReader(json));
        foreach (var node in stream.Documents[0].AllNodes)
        {
            if (node is YamlSequenceNode sequence)
                sequence.Style = SequenceStyle.Block;
            if (node is not YamlMappingNode mapping)
                continue;

            mapping.Style = MappingStyle.Block;
            foreach (var key in mapping.Children.Keys.OfType<YamlScalarNode>())
                key.Style = ScalarStyle.Plain;
        }

        stream.Save(new Emitter(text, EmitterSettings.Default.WithIndentedSequences().WithNewLine("\n")), assignAnchors: false);
        return text.ToString()[..^"...\n".Length];
    }

    private static void Save(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    [GeneratedRegex(@"\{[A-Za-z][A-Za-z0-9-]*\.[A-Za-z0-9_.-]+\}")]
    private static partial Regex Expression();
}
