using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>Adds the journal, its upkeep, and what opens regions with it.</summary>
internal static class JournalSetup
{
    public static WebApplicationBuilder AddJournal(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<JournalOptions>()
            .BindConfiguration(JournalOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<JournalFiles>();
        builder.Services.AddSingleton<JournalVolume>();
        builder.Services.AddHostedService(services => services.GetRequiredService<JournalVolume>());
        builder.Services.AddSingleton<Journal>();
        builder.Services.AddHostedService(services => services.GetRequiredService<Journal>());
        builder.Services.AddHostedService<JournalUpkeep>();
        builder.Services.AddHostedService(
            services => VolumeMetrics.For(services.GetRequiredService<IOptions<JournalOptions>>().Value.Folder, services));
        builder.Services.AddSingleton<RegionRecovery>();
        builder.Services.AddHealthChecks().AddCheck<JournalReadiness>("journal", HealthStatus.Degraded);
        return builder;
    }
}
