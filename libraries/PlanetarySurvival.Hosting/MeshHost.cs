using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting;

/// <summary>The whole of an AppHost's program: <see cref="MeshCommandLine"/> and the default mesh.</summary>
public static class MeshHost
{
    /// <summary>Runs the mesh until it is stopped, or publishes it, as the command line says. Returns the process's exit code.</summary>
    /// <typeparam name="TServer">The project that calls <c>GameServerHost.RunAsync</c>.</typeparam>
    /// <typeparam name="TCoordinator">The project that calls <c>CoordinatorHost.RunAsync</c>.</typeparam>
    /// <typeparam name="TGateway">The project that calls <c>GatewayHost.RunAsync</c>.</typeparam>
    /// <param name="args">The command line; <c>--help</c> lists the options.</param>
    /// <param name="extend">Adds further resources.</param>
    public static async Task<int> RunAsync<TServer, TCoordinator, TGateway>(string[] args, Action<MeshResources>? extend = null)
        where TServer : IProjectMetadata, new()
        where TCoordinator : IProjectMetadata, new()
        where TGateway : IProjectMetadata, new()
    {
        try
        {
            var builder = DistributedApplication.CreateBuilder(MeshCommandLine.Read(args));
            var mesh = builder.AddPlanetaryMesh<TServer, TCoordinator, TGateway>("planetary-survival");
            extend?.Invoke(new MeshResources(mesh));
            return await MeshCommandLine.RunAsync(builder);
        }
        catch (DistributedApplicationException problem) when (!UnderTest.IsActive)
        {
            return MeshCommandLine.Report(problem);
        }
    }
}
