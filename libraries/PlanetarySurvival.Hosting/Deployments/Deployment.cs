using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aspire.Hosting.Pipelines;
using Microsoft.Extensions.Configuration;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>The steps of <c>aspire deploy</c>, in order. Only the last one changes the cluster.</summary>
internal sealed class Deployment(IDistributedApplicationBuilder builder, ChartModel model, string chart)
{
    private readonly DeploySettings _settings = new(builder.Configuration);
    private readonly Dictionary<string, byte[]> _supplied = [];
    private readonly List<string> _valuesFiles = [];
    private Cluster _cluster = null!;
    private JsonNode? _installed;

    public async Task FindClusterAsync(PipelineStepContext step)
    {
        _cluster = await Cluster.FindAsync(_settings.Context, step.PipelineContext.CancellationToken);
        step.Logger.Say($"Deploying the release '{_settings.Release}' to the cluster {_cluster}.");
        await _cluster.CheckAsync();
        var releases = await _cluster.HelmAsync(["list", "--short", "--deployed", "--failed", "--pending", "--max=0"]);
        _installed = releases.Split('\n', StringSplitOptions.TrimEntries).Contains(_settings.Release) ? await ReadValuesAsync() : null;
    }

    /// <summary>Finds what is missing before the images take their minutes.</summary>
    public async Task CheckAsync(PipelineStepContext step)
    {
        if ((string?)_installed?["platform"]!["tag"] == _settings.Tag)
            throw new DistributedApplicationException($"The cluster runs the tag '{_settings.Tag}' already. Set a new Deploy:Tag.");

        foreach (var (key, value) in model.Supplied)
        {
            var text = model.IsPortable(value) ? await value.GetValueAsync(step.CancellationToken) : ConnectionStringOf((IResource)value);
            _supplied[key] = Encoding.UTF8.GetBytes(text ?? "");
        }

        _valuesFiles.AddRange(_settings.ValuesFiles(builder.AppHostDirectory, chart));
        try
        {
            await UpgradeAsync("--dry-run=server");
        }
        catch (DistributedApplicationException problem)
        {
            throw new DistributedApplicationException(
                "Helm refuses the chart. Name your values files in Deploy:Values, "
                + $"and run any commands below in kubectl's context '{_cluster.Context}'. {problem.Message}");
        }
    }

    public async Task PushAsync(PipelineStepContext step)
    {
        var architecture = await _settings.ArchitectureAsync(
            () => _cluster.KubectlAsync(["get", "nodes", "--output=jsonpath={.items[*].status.nodeInfo.architecture}"]));

        // One at a time, because the projects share libraries.
        var projects = model.Projects.Select(one => (one.Name, one.Project.Annotations.OfType<IProjectMetadata>().Last().ProjectPath));
        foreach (var (name, project) in projects.Append(("ops", MeshImages.OpsProject(builder))))
        {
            step.Logger.Say($"Building and pushing {_settings.Registry}/{name}:{_settings.Tag} for {architecture}.");
            await MeshImages.PushAsync(name, project, architecture, _settings, step.CancellationToken);
        }
    }

    public async Task InstallAsync(PipelineStepContext step)
    {
        // The backup before an upgrade needs the secrets. At an install, the chart first has to create their namespace.
        if (_installed is not null)
            await SupplyAsync(_installed["platform"]!);
        step.Logger.Say(_installed is null ? "Installing the chart." : "Upgrading the chart, after a backup.");
        await UpgradeAsync($"--timeout={(int)_settings.Timeout.TotalMinutes}m");
        var platform = (await ReadValuesAsync())["platform"]!;
        await SupplyAsync(platform);

        await new Rollout(platform, [.. model.Projects.Select(one => one.Name)]).WaitAsync(_cluster, _settings.Timeout, step.Logger);
        step.Logger.Say(await _cluster.HelmAsync(["get", "notes", _settings.Release]));
        step.Summary.Add("Cluster", $"{_cluster}");
        step.Summary.Add("Release", $"{_settings.Release}, with the images {_settings.Tag}");
    }

    /// <summary>An upgrade keeps the values that it is not given again.</summary>
    private Task<string> UpgradeAsync(string option)
    {
        var platform = new Dictionary<string, object>
        {
            ["registry"] = _settings.Registry,
            ["tag"] = _settings.Tag,
            ["images"] = new { ops = "ops:latest" },
        };
        if (model.ExternalStores.ContainsKey("world"))
            platform["database"] = new { replicas = 0 };

        // The chart refuses the image of a service that has been removed since. Null drops it.
        var parameters = ChartWriter.DefaultImages(model).ToDictionary(one => one.Key, object? (one) => one.Value);
        foreach (var (key, _) in _installed?["parameters"]?.AsObject() ?? [])
            parameters.TryAdd(key, null);

        return _cluster.HelmAsync(
        [
            "upgrade", "--install", _settings.Release, chart, "--reset-then-reuse-values", option,
            .. _valuesFiles.Append("-").Select(file => $"--values={file}"),
        ], JsonSerializer.Serialize(new { platform, parameters }));
    }

    private async Task<JsonNode> ReadValuesAsync()
    {
        var values = JsonNode.Parse(await _cluster.HelmAsync(["get", "values", _settings.Release, "--all", "--output=json"]));
        return values?["platform"] is null
            ? throw new DistributedApplicationException($"The release '{_settings.Release}' is not a mesh. Set another Deploy:Release.")
            : values;
    }

    private string ConnectionStringOf(IResource store) => builder.Configuration.GetConnectionString(store.Name)
        ?? throw new DistributedApplicationException(
            $"The chart does not deploy '{store.Name}' for your service. Set ConnectionStrings:{store.Name} to its deployed address.");

    // Each key has its own field manager, so that keys which the previous version reads stay for a rollback.
    private async Task SupplyAsync(JsonNode platform)
    {
        foreach (var (key, value) in _supplied)
        {
            var metadata = new { name = Platform.Supplied, @namespace = (string?)platform["namespace"] };
            var secret = new { apiVersion = "v1", kind = "Secret", metadata, data = new Dictionary<string, byte[]> { [key] = value } };
            await _cluster.KubectlAsync(
                ["apply", "--server-side", "--force-conflicts", $"--field-manager={key}", "--filename=-"],
                JsonSerializer.Serialize(secret));
        }
    }
}
