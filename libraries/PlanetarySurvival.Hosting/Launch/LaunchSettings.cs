using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>The settings <c>MeshHost:NAME</c>. With <see cref="MeshCommandLine"/>, their bare names count too.</summary>
internal sealed class LaunchSettings(IConfigurationRoot configuration)
{
    public const string Section = "MeshHost";

    /// <summary>Whether the AppHost uses <see cref="MeshCommandLine"/>. If not, the mesh leaves the rest of it alone.</summary>
    public bool IsStandalone { get; } = configuration[$"{Section}:Standalone"] == "true";

    public string? Text(string name) => Read($"{Section}:{name}") ?? (IsStandalone ? Read(name) : null);

    /// <summary>Under test, files and the environment are left out: they name the developer's own world.</summary>
    public string? Read(string key) => UnderTest.IsActive ? ReadExplicit(key) : configuration[key];

    /// <summary>A setting from the command line or from code.</summary>
    public string? ReadExplicit(string key) => configuration.Providers
        .Where(provider => provider is not (FileConfigurationProvider or EnvironmentVariablesConfigurationProvider))
        .Select(provider => provider.TryGet(key, out var value) ? value : null).LastOrDefault(value => value is not null);

    public bool Switch(string name, bool standard) => Text(name) switch
    {
        null => standard,
        var text when bool.TryParse(text, out var isOn) => isOn,
        var text => throw Invalid($"{name}={text}", "'true' or 'false'"),
    };

    public bool HasFreePorts() => Text("ports")?.ToLowerInvariant() switch
    {
        null => UnderTest.IsActive,
        "fixed" => false,
        "free" => true,
        var text => throw Invalid($"ports {text}", "'fixed' or 'free'"),
    };

    public int Number(string name, int standard, int max) => Text(name) switch
    {
        null => standard,
        var text when int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max => number,
        var text => throw Invalid($"{name} {text}", $"a number from 0 to {max}"),
    };

    /// <summary>Spells the options in a message as this AppHost takes them.</summary>
    public string Spell(string message) => IsStandalone ? message : message
        .Replace("--data FOLDER", $"--{Section}:Data=FOLDER").Replace("--ports free", $"--{Section}:Ports=free")
        .Replace("--fresh", $"--{Section}:Fresh=true");

    /// <summary>Runs a step whose refusal may name options.</summary>
    public T Spelling<T>(Func<T> step)
    {
        try
        {
            return step();
        }
        catch (DistributedApplicationException problem) when (!IsStandalone)
        {
            throw new DistributedApplicationException(Spell(problem.Message));
        }
    }

    public DistributedApplicationException Invalid(string given, string expected) =>
        new($"'--{(IsStandalone ? "" : $"{Section}:")}{given}' is invalid; expected {expected}.");
}
