using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Adds the database and the cache.</summary>
internal static partial class StorageSetup
{
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(2);

    public static WebApplicationBuilder AddStorage(this WebApplicationBuilder builder, GameDefinition? game)
    {
        // Our own check instead: without the database a server is degraded, not unready.
        builder.AddWorldDatabase();
        builder.AddSharedCache();
        builder.AddMigrations(typeof(StorageSetup).Assembly);
        builder.Services.AddOptions<GameOptions>().BindConfiguration(GameOptions.Section).ValidateOnStart();
        builder.Services.AddOptions<DatabaseOptions>().BindConfiguration(DatabaseOptions.Section).ValidateOnStart();
        builder.Services.AddSingleton<IWorldCheck, StandbyCheck>();
        builder.Services.AddSingleton(new HostedGame(game));
        builder.Services.AddSingleton(services => NewWorldCheck(services, services.GetRequiredService<ServerIdentity>()));
        builder.Services.AddSingleton<IWorldCheck>(services => services.GetRequiredService<WorldCheck>());
        builder.Services.AddHostedService<ActivationWatch>();
        builder.Services.AddHostedService<PlantWatch>();
        builder.Services.AddHostedService<GivenUpComponents>();

        builder.Services.AddSingleton<IStorageTrial, StorageTrial>();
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
        builder.Services.AddOptions<ReportOptions>().BindConfiguration(ReportOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<ReportStore>();
        builder.Services.AddHostedService(services => services.GetRequiredService<ReportStore>());
        builder.Services.AddHostedService<PresenceCache>();
        builder.Services.AddHostedService<DatabaseClock>();
        builder.Services.AddHostedService<BoundaryCache>();
        builder.Services.AddSingleton<IFenceReader, FenceReader>();
        builder.Services.AddHealthChecks().AddCheck<DatabaseReadiness>("database", HealthStatus.Degraded, tags: [], timeout: CheckTimeout);
        return builder;
    }

    private static WorldCheck NewWorldCheck(IServiceProvider services, ServerIdentity identity) =>
        new(services.GetRequiredService<NpgsqlDataSource>(), services.GetRequiredService<Planet>(), GameContent.Standard)
        {
            Game = services.GetRequiredService<HostedGame>(),
            ActivatesNewWorld = services.GetRequiredService<IOptions<GameOptions>>().Value.ActivateInNewWorld,
            Server = (identity.Name, identity.Incarnation),
            Warn = warning => GameChanged(services.GetRequiredService<ILogger<WorldCheck>>(), warning),
        };

    [LoggerMessage(2313, LogLevel.Warning, "{Change} The world runs with this change, and the strict checks accept it in later builds.")]
    private static partial void GameChanged(ILogger logger, string change);
}
