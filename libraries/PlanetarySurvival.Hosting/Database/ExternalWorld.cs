using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Database;

/// <summary>A world in the application's own database. No program starts before <see cref="ExternalFolder"/> has accepted it.</summary>
internal sealed class ExternalWorld(LocalLaunch launch, IResourceWithConnectionString database) : IExternalWorld, IHostedService
{
    private readonly Lock _lock = new();
    private IServiceProvider _services = null!;
    private Task<string>? _folder;
    private ScratchDatabase? _scratch;
    private string? _connectionString;

    public IValueProvider ConnectionString => new OnceOpen(this, _ => _connectionString);

    private bool EndsWithItsContainer => (database is IResourceWithParent child ? child.Parent : database) is ContainerResource server
        && server.Annotations.OfType<ContainerMountAnnotation>().All(mount => mount.IsReadOnly);

    public static ExternalWorld AddTo(IDistributedApplicationBuilder builder, LocalLaunch launch, IResourceWithConnectionString database)
    {
        var world = new ExternalWorld(launch, database);
        launch.Remarks.Add($"Database: the resource '{database.Name}'.");
        builder.Eventing.Subscribe<BeforeStartEvent>((start, cancellation) =>
        {
            world._services = start.Services;

            // The database may be the developer's own, unless the test has named it.
            if (launch.IsTemporary && launch.Settings.ReadExplicit($"ConnectionStrings:{database.Name}") is null)
            {
                world._scratch = new ScratchDatabase(database.Name);
                return Task.CompletedTask;
            }

            // A database that runs already can refuse the whole start.
            return database is ParameterResource && builder.Configuration.GetConnectionString(database.Name) is not null
                ? world._folder = world.CheckAsync(cancellation)
                : Task.CompletedTask;
        });
        if (UnderTest.IsActive)
            builder.Services.AddHostedService(_ => world);
        return world;
    }

    public IValueProvider FolderOf(string part) => new OnceOpen(this, folder => Path.Combine(folder, part));

    /// <summary>Runs after the resources' start, and passes a refusal on to the test.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => _folder ?? Task.CompletedTask;

    /// <summary>Runs after the programs have stopped, and before the database does.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => _scratch?.DropAsync() ?? Task.CompletedTask;

    /// <summary>Returns the world's folder once the database is up. After a refusal, the next start of a program asks again.</summary>
    private Task<string> OpenAsync(CancellationToken cancellation)
    {
        lock (_lock)
            return _folder = _folder is null or { IsFaulted: true } or { IsCanceled: true } ? WaitAndCheckAsync(cancellation) : _folder;
    }

    private async Task<string> WaitAndCheckAsync(CancellationToken cancellation)
    {
        if (database is not IResourceWithoutLifetime)
            await _services.GetRequiredService<ResourceNotificationService>().WaitForResourceHealthyAsync(database.Name, cancellation);
        return await CheckAsync(cancellation);
    }

    private async Task<string> CheckAsync(CancellationToken cancellation)
    {
        var given = await database.GetConnectionStringAsync(cancellation);
        _connectionString = _scratch is null ? given : await _scratch.CreateAsync(given);
        var folder = new ExternalFolder(launch.DataFolder, database.Name)
        {
            IsFresh = launch.IsFresh,
            MayAdopt = launch.Settings.Switch("adopt", standard: false),
            IsTemporary = EndsWithItsContainer,
            Spell = launch.Settings.Spell,
        };
        return await folder.OpenAsync(_connectionString, cancellation);
    }

    private sealed class OnceOpen(ExternalWorld world, Func<string, string?> fromFolder) : IValueProvider
    {
        public async ValueTask<string?> GetValueAsync(CancellationToken cancellationToken) =>
            fromFolder(await world.OpenAsync(cancellationToken));
    }
}
