namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>Stops and starts game servers, and waits for the outcome.</summary>
internal interface IServerRestarts
{
    /// <summary>Leaves out the servers that a user has stopped. It waits for those that are about to start.</summary>
    /// <exception cref="DistributedApplicationException">One does not start.</exception>
    Task<List<ProjectResource>> ThoseInUseAsync(IEnumerable<ProjectResource> servers, CancellationToken cancellation);

    /// <summary>Asks the server itself, because Aspire's health status can be half a minute old.</summary>
    Task<bool> IsReadyAsync(ProjectResource server, CancellationToken cancellation);

    /// <summary>Returns when the server has handed its regions over and ended.</summary>
    Task StopAsync(ProjectResource server);

    /// <summary>Starts a server that has been stopped. Returns null once it is ready, or else what happened instead.</summary>
    Task<string?> StartAsync(ProjectResource server, CancellationToken cancellation);
}
