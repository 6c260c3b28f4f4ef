using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Engines;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>Deletes a test's data folder with its volume: when the application is disposed, or else when the process exits.</summary>
internal sealed class TemporaryWorld : IHostedService, IDisposable
{
    private readonly Lock _lock = new();
    private readonly string _folder;
    private readonly DataFolderClaim _claim;

    public TemporaryWorld(string folder, DataFolderClaim claim)
    {
        (_folder, _claim) = (folder, claim);
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Dispose();
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        lock (_lock)
        {
            _claim.Dispose();
            if (!Directory.Exists(_folder))
                return;

            try
            {
                new WorldFolder(_folder, ContainerEngine.Find, []).Discard();
                Directory.Delete(_folder, recursive: true);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or DistributedApplicationException)
            {
                Console.Error.WriteLine($"The temporary world in '{_folder}' was not deleted: {problem.Message}");
            }
        }
    }
}
