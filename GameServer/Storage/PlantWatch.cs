using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Polls the world's record while a plant of the game waits for <c>ops game plants</c>, and ends when all of them grow.</summary>
internal sealed partial class PlantWatch(NpgsqlDataSource database, HostedGame game, ILogger<PlantWatch> logger) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var hasWarned = false;
        using var timer = new PeriodicTimer(Interval);
        while (game.WaitingPlants != 0 && await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (!game.IsActive)
                continue;

            await ReadAsync(stoppingToken);
            if (!hasWarned && game.WaitingPlants != 0)
                Log.Waiting(logger, NamesOf(game.WaitingPlants));
            hasWarned = true;
        }
    }

    private async Task ReadAsync(CancellationToken cancellation)
    {
        try
        {
            var waiting = game.WaitingPlants;
            var added = waiting == 0 ? 0 : waiting & await database.RunSerializableAsync(WorldPlants.ReadAsync, cancellation);
            if (added == 0)
                return;

            game.AddPlants(added);
            var names = NamesOf(added);
            Log.Added(logger, names);
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
        {
            Log.NotRead(logger, exception.Message);
        }
    }

    private string NamesOf(ulong kinds) => string.Join(
        ", ", game.Definition!.Content.Plants.Where(kind => WorldPlants.Contains(kinds, kind.Number)).Select(kind => kind.Name));

    private static partial class Log
    {
        [LoggerMessage(2295, LogLevel.Warning, "These plants do not grow until an operator runs 'ops game plants': {Plants}.")]
        public static partial void Waiting(ILogger logger, string plants);

        [LoggerMessage(2296, LogLevel.Information, "An operator has added these plants to the world: {Plants}.")]
        public static partial void Added(ILogger logger, string plants);

        [LoggerMessage(2297, LogLevel.Debug, "Could not read the world's plants; retrying. {Problem}")]
        public static partial void NotRead(ILogger logger, string problem);
    }
}
