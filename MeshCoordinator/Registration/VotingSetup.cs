using Microsoft.Extensions.Options;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Registration;

internal static class VotingSetup
{
    /// <summary>How coordinators find out which of them vote, and whether their mesh has the world.</summary>
    public static void AddVoting(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<ICoordinatorPeers, CoordinatorPeers>();
        builder.Services.AddSingleton(services => new Standby(
            services.GetRequiredService<IOptions<CoordinatorOptions>>().Value.Standby, services.GetRequiredService<TimeProvider>()));
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<ReplacementWatch>(
            services, new MembershipFolder(services.GetRequiredService<IOptions<RaftOptions>>().Value.DataFolder)));
    }

    public static void MapVoting(this WebApplication app) => app.MapGrpcService<IntroductionService>();
}
