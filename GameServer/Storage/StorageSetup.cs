using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Adds the database and the cache.</summary>
internal static class StorageSetup
{
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(2);

    public static WebApplicationBuilder AddStorage(this WebApplicationBuilder builder)
    {
        // Our own check instead: without the database a server is degraded, not unready.
        builder.AddWorldDatabase();
        builder.AddSharedCache();
        builder.AddMigrations(typeof(StorageSetup).Assembly);
        builder.Services.AddSingleton<IWorldCheck>(services => ActivatorUtilities.CreateInstance<WorldCheck>(services, GameContent.Standard));

        builder.Services.AddSingleton<Leaderboard>();
        builder.Services.AddSingleton<RemovalOrders>();
        builder.Services.AddHostedService(services => services.GetRequiredService<RemovalOrders>());
        builder.Services.AddSingleton<PlayerStore>();
        builder.Services.AddHostedService(services => services.GetRequiredService<PlayerStore>());
        builder.Services.AddSingleton<TransferLog>();
        builder.Services.AddHostedService(services => services.GetRequiredService<TransferLog>());
        builder.Services.AddOptions<HistoryOptions>().BindConfiguration(HistoryOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<StructureHistory>();
        builder.Services.AddHostedService(services => services.GetRequiredService<StructureHistory>());
        builder.Services.AddHostedService<PresenceCache>();
        builder.Services.AddHostedService<BoundaryCache>();
        builder.Services.AddHostedService<LeaseProlonging>();
        builder.Services.AddHealthChecks().AddCheck<DatabaseReadiness>("database", HealthStatus.Degraded, tags: [], timeout: CheckTimeout);
        return builder;
    }
}
