using System.Text.Json;
using k8s;
using k8s.Models;
using PlanetarySurvival.ServiceDefaults;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.RepresentationModel;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>Writes the programs of the graph as a Helm chart: their templates, <c>values.yaml</c> and <c>Chart.yaml</c>.</summary>
internal sealed class ChartWriter(string folder, DistributedApplicationExecutionContext execution)
{
    /// <summary>Replaces the templates of a chart that is in the folder already.</summary>
    /// <exception cref="DistributedApplicationException">A setting cannot be deployed, or the folder has templates of something that is no chart.</exception>
    public async Task WriteAsync(ChartModel model, CancellationToken cancellationToken)
    {
        var (templates, chart) = (Path.Combine(folder, "templates"), Path.Combine(folder, "Chart.yaml"));
        if (Directory.Exists(templates) && !File.Exists(chart))
            throw new DistributedApplicationException($"Refusing to overwrite '{folder}': it has a templates folder but no Chart.yaml, so it is not a chart.");

        var described = new List<KubernetesResource>();
        foreach (var (_, project) in model.Projects)
            described.Add(await model.DescribeAsync(project, execution, cancellationToken));

        if (Directory.Exists(templates))
            Directory.Delete(templates, recursive: true);
        foreach (var objects in described)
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
        var values = new Dictionary<string, object>
        {
            ["parameters"] = DefaultImages(model),
            ["secrets"] = new { },
            ["config"] = described.ToDictionary(one => one.Key, one => one.Settings),
        };
        WriteCheck(described);
        if (model.Services.Count + model.ExternalStores.Count > 0)
            values["platform"] = PlatformValues(model);
        Save(Path.Combine(folder, "values.yaml"), Yaml(JsonSerializer.Serialize(values)));
    }

    /// <summary>The value <c>parameters</c> with which all images follow <c>platform.registry</c> and <c>platform.tag</c>.</summary>
    public static Dictionary<string, Dictionary<string, string>> DefaultImages(ChartModel model) => model.Projects
        .Select(one => (one.Name, Key: one.Name.Replace('-', '_')))
        .ToDictionary(one => one.Key, one => new Dictionary<string, string> { [$"{one.Key}_image"] = $"{one.Name}:latest" });

    private static object PlatformValues(ChartModel model) => new
    {
        services = model.Services,
        sizes = model.Services.ToDictionary(name => name, _ => new { cpu = "50m", cpuMax = "1", memory = "128Mi", memoryMax = "1Gi" }),
        external = model.ExternalStores.Keys.ToDictionary(name => name, _ => true),
        database = model.ExternalStores.ContainsKey("world") ? new { replicas = 0 } : new object(),
    };

    /// <summary>Has the chart refuse values that no template reads. Helm renders the deepest template first.</summary>
    private void WriteCheck(List<KubernetesResource> programs)
    {
        Save(Path.Combine(folder, "templates", "checks", "first", "run.yaml"), "{{- include \"platform.checkPrograms\" . }}\n");
        Save(Path.Combine(folder, ValuesSchema.FileName), ValuesSchema.OfPrograms(programs));
    }

    private static void WriteTemplates(string folder, KubernetesResource objects)
    {
        (string File, IKubernetesObject<V1ObjectMeta> Value)[] parts =
        [
            (objects.Workload.Initialize().Kind.ToLowerInvariant(), objects.Workload), ("service", objects.Service), ("config", objects.ConfigMap),
            .. objects.AdditionalResources.Select(one => (one.Name(), one)),
        ];
        foreach (var (file, value) in parts.Where(part => part.Value is not V1Service { Spec.Ports: [] }))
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
}
