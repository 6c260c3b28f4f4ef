using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

internal static class LeasesSetup
{
    /// <summary>Permissions to act, and the fences that take-overs wait for.</summary>
    public static void AddLeases(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(services =>
        {
            var desk = ActivatorUtilities.CreateInstance<LeaderDesk>(services);
            desk.Uptime = () => TimeSpan.FromMicroseconds(BootClock.Microseconds);
            return desk;
        });
        builder.Services.AddHostedService<FenceLoop>();
        builder.Services.AddHostedService<WorldClockLoop>();
    }
}
