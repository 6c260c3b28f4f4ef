using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

internal static class PlanningSetup
{
    /// <summary>The leader's rounds of planning.</summary>
    public static void AddPlanning(this IHostApplicationBuilder builder)
    {
        builder.Services.AddOptions<PlanningOptions>().BindConfiguration(PlanningOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddOptions<PlanetOptions>().BindConfiguration(PlanetOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<OwnerTraces>();
        builder.Services.AddSingleton<HealingLog>();
        builder.Services.AddSingleton<PlannerWatch>();
        builder.Services.AddHostedService(services => services.GetRequiredService<PlannerWatch>());
        builder.Services.AddHealthChecks().AddCheck<PlannerWatch>("planner", tags: ["live"]);
        builder.Services.AddHostedService<MeshLeader>();
    }
}
