using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Secrets;

internal static class SecretsSetup
{
    private const int Length = 48;

    /// <summary>A secret that is drawn once and kept with the data.</summary>
    /// <remarks>The lines of a wrapped secret are joined if <c>isOneLine</c> is set.</remarks>
    public static IResourceBuilder<ParameterResource> AddGeneratedSecret(
        this IDistributedApplicationBuilder builder, string name, LocalLaunch launch, bool isOneLine = false)
    {
        var rule = new GenerateParameterDefault { MinLength = Length, Special = false };

        var resource = launch.NamePart(builder, name);
        var secret = builder.ExecutionContext.IsPublishMode
            ? builder.AddParameter(resource, rule, secret: true)
            : builder.AddParameter(resource, () => isOneLine ? SecretText.OneLine(Read()) : Read(), secret: true);
        return secret.WithAnnotation(new GeneratedSecret(name));

        string Read() => SecretFile.ReadOrDraw(launch.DataFolder, name, rule.GetDefaultValue);
    }
}

/// <summary>Marks a parameter that the mesh generates, with its key in the data folder and in the cluster's secret.</summary>
internal sealed record GeneratedSecret(string Key) : IResourceAnnotation;
