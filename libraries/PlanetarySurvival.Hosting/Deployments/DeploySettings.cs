using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>The settings <c>Deploy:NAME</c>. The constructor throws if one is missing, unknown or invalid.</summary>
internal sealed partial class DeploySettings
{
    private readonly IConfigurationSection _section;

    public DeploySettings(IConfiguration configuration)
    {
        _section = configuration.GetSection("Deploy");

        // A misspelt Context would deploy to the wrong cluster.
        string[] names = ["Registry", "Values", "Context", "Release", "Tag", "Architecture", "BaseImage", "TimeoutMinutes"];
        if (_section.GetChildren().FirstOrDefault(one => !names.Contains(one.Key, StringComparer.OrdinalIgnoreCase)) is { } unknown)
            throw new DistributedApplicationException($"{unknown.Path} is unknown. The settings are: {string.Join(", ", names)}.");

        Registry = Text("Registry")?.Split("://")[^1].TrimEnd('/').ToLowerInvariant() is { } registry && RegistryForm().IsMatch(registry)
            ? registry
            : throw Invalid("Registry", "a container registry that the cluster can pull from, such as registry.example.org/studio");
        Tag = Text("Tag") ?? DateTime.UtcNow.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        if (!TagForm().IsMatch(Tag))
            throw Invalid("Tag", "up to 128 letters, digits, dots, hyphens and underscores");

        Timeout = int.TryParse(Text("TimeoutMinutes") ?? "60", CultureInfo.InvariantCulture, out var minutes) && minutes is > 0 and <= 1440
            ? TimeSpan.FromMinutes(minutes)
            : throw Invalid("TimeoutMinutes", "a number from 1 to 1440");
    }

    public string Registry { get; }

    public string Tag { get; }

    public TimeSpan Timeout { get; }

    public string? Context => Text("Context");

    public string Release => Text("Release") ?? "planet";

    public string? BaseImage => Text("BaseImage");

    /// <summary>The processor to build for, as .NET names it.</summary>
    public async Task<string> ArchitectureAsync(Func<Task<string>> ofNodes) =>
        (Text("Architecture") ?? await ofNodes()).ToLowerInvariant().Split(' ').Distinct().ToList() switch
        {
            ["x64" or "amd64"] => "x64",
            ["arm64"] => "arm64",
            _ => throw Invalid("Architecture", "x64 or arm64, the processor of the nodes that are to run the mesh"),
        };

    /// <summary>The values files: paths from the AppHost's folder or the current one, or names of the chart's own files.</summary>
    public List<string> ValuesFiles(string appHost, string chart) =>
    [
        .. from list in _section.GetSection("Values").GetChildren().Select(one => one.Value).Append(Text("Values"))
           from name in (list ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
           let places = new[] { Path.Combine(appHost, name), Path.GetFullPath(name), Path.Combine(chart, "values", $"{name}.yaml") }
           select places.FirstOrDefault(File.Exists) ?? throw new DistributedApplicationException(
               $"Deploy:Values names '{name}', which is neither a file in '{appHost}' nor one of the chart's values, such as k3s or eks."),
    ];

    private string? Text(string name) => _section[name]?.Trim() is { Length: > 0 } text ? text : null;

    private static DistributedApplicationException Invalid(string name, string expected) =>
        new($"Set Deploy:{name} to {expected}. Use the environment variable Deploy__{name}, or 'aspire deploy -- --Deploy:{name}=VALUE'.");

    // Kubernetes takes a first part without a dot or a port for a user of Docker Hub.
    [GeneratedRegex(@"\A(?=localhost\b|[^/]*[.:])[a-z0-9.-]+(:\d+)?(/[a-z0-9._-]+)*\z")]
    private static partial Regex RegistryForm();

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}\z")]
    private static partial Regex TagForm();
}
