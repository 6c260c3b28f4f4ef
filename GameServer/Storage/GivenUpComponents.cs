using Npgsql;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Records the components that the game replaces or retires once no server has them, and then tells the leader (rule G7).
/// </summary>
internal sealed partial class GivenUpComponents(WorldCheck check, ServerNode node, ILogger<GivenUpComponents> logger) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var game = check.Game;
        var dropped = MeshBuilds.Of(game.Definition).GivenUp;
        ComponentSet recorded = default;
        using var timer = new PeriodicTimer(Interval);
        while (game.Definition is not null && await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (!game.IsActive)
                continue;

            recorded |= game.Components.GivenUp | node.Builds.GivenUp;
            var due = node.Builds.ToGiveUp(game.Definition);
            if ((recorded | due) != recorded && await TryRecordAsync(due, stoppingToken))
                recorded |= due;
            node.ReportGivenUp(recorded);
            if ((recorded | dropped) == recorded)
                return;
        }
    }

    private async Task<bool> TryRecordAsync(ComponentSet components, CancellationToken cancellation)
    {
        try
        {
            if (await check.GiveUpAsync(components, cancellation) > 0)
                Log.GivenUp(logger, string.Join(", ", components.Numbers));
            return true;
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
        {
            Log.NotRecorded(logger, exception.Message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            2293, LogLevel.Information, "No server has the components {Numbers} any more. Earlier builds cannot use them again.")]
        public static partial void GivenUp(ILogger logger, string numbers);

        [LoggerMessage(2294, LogLevel.Debug, "Could not record the components that the game replaces or retires; retrying. {Problem}")]
        public static partial void NotRecorded(ILogger logger, string problem);
    }
}
