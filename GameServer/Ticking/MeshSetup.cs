using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.ServiceDefaults;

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
        builder.Services.AddSingleton(CreateNode);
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

    private static ServerNode CreateNode(IServiceProvider services)
    {
        var mesh = services.GetRequiredService<IOptions<MeshOptions>>().Value;
        var endpoints = services.GetRequiredService<IOptions<EndpointOptions>>().Value;
        var addresses = new Contracts.Mesh.ServerAddresses
        {
            GameHost = mesh.AdvertisedHost,
            GamePort = (uint)endpoints.Game,
            Grpc = $"https://{mesh.AdvertisedHost}:{endpoints.Grpc}",
            Http = $"http://{mesh.AdvertisedHost}:{endpoints.Http}",
        };
        var node = ActivatorUtilities.CreateInstance<ServerNode>(services, addresses, mesh);
        node.Build = mesh.Build.Trim() is [_, ..] named ? named : BuildId.Current;
        node.Load = services.GetRequiredService<ProcessLoad>().Read;
        return node;
    }
}
