using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Database;

/// <summary>A world in the application's own database. No program starts before <see cref="ExternalFolder"/> has accepted it.</summary>
internal sealed class ExternalWorld(LocalLaunch launch, IResourceWithConnectionString database) : IHostedService
{
    private readonly Lock _lock = new();
    private IServiceProvider _services = null!;
    private Task<string>? _folder;

    public static ExternalWorld AddTo(IDistributedApplicationBuilder builder, LocalLaunch launch, IResourceWithConnectionString database)
    {
        var world = new ExternalWorld(launch, database);
        launch.Remarks.Add($"Database: the resource '{database.Name}'.");
        builder.Eventing.Subscribe<BeforeStartEvent>((start, cancellation) =>
        {
            world._services = start.Services;

            // A database that runs already can refuse the whole start.
            return database is ParameterResource && builder.Configuration.GetConnectionString(database.Name) is not null
                ? world._folder = world.CheckAsync(cancellation)
                : Task.CompletedTask;
        });
        if (UnderTest.IsActive)
            builder.Services.AddHostedService(_ => world);
        return world;
    }

    /// <summary>Returns the world's folder once the database is up. After a refusal, the next start of a program asks again.</summary>
    public Task<string> OpenAsync(CancellationToken cancellation)
    {
        lock (_lock)
            return _folder = _folder is null or { IsFaulted: true } or { IsCanceled: true } ? WaitAndCheckAsync(cancellation) : _folder;
    }

    public IValueProvider FolderOf(string part) => new PartFolder(this, part);

    /// <summary>Runs after the resources' start, and passes a refusal on to the test.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => _folder ?? Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task<string> WaitAndCheckAsync(CancellationToken cancellation)
    {
        if (database is not IResourceWithoutLifetime)
            await _services.GetRequiredService<ResourceNotificationService>().WaitForResourceHealthyAsync(database.Name, cancellation);
        return await CheckAsync(cancellation);
    }

    private async Task<string> CheckAsync(CancellationToken cancellation)
    {
        var server = database is IResourceWithParent child ? child.Parent : database;
        var folder = new ExternalFolder(launch.DataFolder, database.Name)
        {
            IsFresh = launch.IsFresh,
            MayAdopt = launch.Settings.Switch("adopt", standard: false),
            IsTemporary = server.IsContainer() && !server.Annotations.OfType<ContainerMountAnnotation>().Any(mount => !mount.IsReadOnly),
            Spell = launch.Settings.Spell,
        };
        return await folder.OpenAsync(await database.GetConnectionStringAsync(cancellation), cancellation);
    }

    private sealed class PartFolder(ExternalWorld world, string part) : IValueProvider
    {
        public async ValueTask<string?> GetValueAsync(CancellationToken cancellationToken) =>
            Path.Combine(await world.OpenAsync(cancellationToken), part);
    }
}
