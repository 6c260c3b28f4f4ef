using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

internal static class StorageSetup
{
    /// <summary>The fences and the mirror of the mesh in the database. A mesh without its database goes on, so readiness does not ask for it here.</summary>
    public static void AddStorage(this IHostApplicationBuilder builder)
    {
        builder.AddWorldDatabase(WorldDatabaseSetup.ConnectionsPerCoordinator);
        builder.AddMigrations(typeof(StorageSetup).Assembly);
        builder.Services.AddSingleton<IWorldCheck, RadiusCheck>();
        builder.Services.AddSingleton<IGenerations, GenerationStore>();
        builder.Services.AddSingleton<FenceStore>();
        builder.Services.AddSingleton<WorldClockStore>();
        builder.Services.AddSingleton<JournalStore>();
        builder.Services.AddSingleton<TakeoverStore>();
        builder.Services.AddHostedService<RevisionMirror>();
        builder.Services.AddSingleton<OwnerStore>();
        builder.Services.AddHostedService<OwnerJournal>();
    }
}
