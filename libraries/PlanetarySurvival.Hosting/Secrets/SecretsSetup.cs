using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Secrets;

internal static class SecretsSetup
{
    private const int Length = 48;

    /// <summary>A secret that is drawn once and kept with the data, unless it is configured as <c>Parameters:NAME</c>.</summary>
    /// <remarks>The lines of a wrapped secret are joined if <c>isOneLine</c> is set.</remarks>
    public static IResourceBuilder<ParameterResource> AddGeneratedSecret(
        this IDistributedApplicationBuilder builder, string name, LocalLaunch launch, bool isOneLine = false)
    {
        var rule = new GenerateParameterDefault { MinLength = Length, Special = false };

        return builder.ExecutionContext.IsPublishMode
            ? builder.AddParameter(name, rule, secret: true)
            : builder.AddParameter(name, () => isOneLine ? SecretText.OneLine(Read()) : Read(), secret: true);

        string Read() => SecretFile.ReadOrDraw(launch.DataFolder, name, rule.GetDefaultValue);
    }
}
