using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Gossip;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>Adds the way to the coordinators.</summary>
internal static class MeshSetup
{
    public static WebApplicationBuilder AddMesh(this WebApplicationBuilder builder)
    {
        builder.AddMeshSecret();
        builder.Services.AddOptions<MeshOptions>()
            .BindConfiguration(MeshOptions.Section).ValidateDataAnnotations().ValidateOnStart();

        builder.Services.AddSingleton(services =>
        {
            var mesh = services.GetRequiredService<IOptions<MeshOptions>>().Value;
            var identity = new ServerIdentity(mesh.Name, mesh.Incarnation ?? Guid.NewGuid());
            if (mesh.IncarnationFile is { Length: > 0 } file)
                File.WriteAllText(file, identity.Incarnation.ToString());
            return identity;
        });
        builder.Services.AddOptions<HostOptions>().Configure<IOptions<MeshOptions>>((host, mesh) => host.ShutdownTimeout += mesh.Value.DrainingMax);
        builder.AddGossip(services =>
        {
            var identity = services.GetRequiredService<ServerIdentity>();
            return new GossipIdentity(identity.Name, GossipKind.GameServer, identity.Incarnation);
        });
        builder.Services.AddSingleton<MeshInbox>();
        builder.Services.AddSingleton<AwaitedRegions>();
        builder.Services.AddSingleton<RegionReleases>();
        builder.Services.AddSingleton<CoordinatorChannels>();
        builder.Services.AddSingleton<ProbationTrials>();
        builder.Services.AddSingleton<MeshLink>();
        builder.Services.AddHostedService(services => services.GetRequiredService<MeshLink>());
        builder.Services.AddHostedService<NodeZone>();
        builder.Services.AddHostedService<Departure>();
        builder.Services.AddHealthChecks().AddCheck<MeshReadiness>("mesh");
        return builder;
    }
}
