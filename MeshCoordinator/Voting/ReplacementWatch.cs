namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>
/// Ends a coordinator that has a log when another mesh has taken the world (rule L9). Each one looks for itself, because the last of them
/// would find no leader to ask.
/// </summary>
internal sealed partial class ReplacementWatch(
    MembershipFolder folder, IGenerations generations, TimeProvider time, IHostApplicationLifetime program,
    ILogger<ReplacementWatch> logger)
    : BackgroundService
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            var membership = folder.Read();
            if (membership.Life == Guid.Empty || await generations.ReadAsync(stoppingToken) is not { } active ||
                !active.Replaces(membership.Group))
                continue;

            folder.StandDown(membership.Group);
            LogReplaced(logger, membership.Group.Generation, active.NextGeneration - 1);
            program.StopApplication();
            return;
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    [LoggerMessage(3262, LogLevel.Critical,
        "This mesh (generation {Generation}) has been replaced by another one (generation {Active}). " +
        "The coordinator exits, and is a standby from its next start on.")]
    private static partial void LogReplaced(ILogger logger, ulong generation, ulong active);
}
