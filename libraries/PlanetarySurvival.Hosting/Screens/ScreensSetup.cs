using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Screens;

internal static class ScreensSetup
{
    /// <summary>Prints the start screen of a local run, and a report for each resource that fails.</summary>
    public static void AddScreens(this IDistributedApplicationBuilder builder)
    {
        builder.Services.AddEarlyService<StartScreen>();
        builder.Services.AddEarlyService<FailureReports>();
    }
}
