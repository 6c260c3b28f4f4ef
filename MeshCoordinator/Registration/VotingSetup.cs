using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Registration;

internal static class VotingSetup
{
    /// <summary>How coordinators find out which of them vote.</summary>
    public static void AddVoting(this IHostApplicationBuilder builder) => builder.Services.AddSingleton<ICoordinatorPeers, CoordinatorPeers>();

    public static void MapVoting(this WebApplication app) => app.MapGrpcService<IntroductionService>();
}
