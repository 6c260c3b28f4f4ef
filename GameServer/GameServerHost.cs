using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer;

/// <summary>Runs a game server. A game's server project consists of one call.</summary>
public static class GameServerHost
{
    /// <summary>Runs a server with a game until it is stopped, and returns the process's exit code.</summary>
    /// <param name="args">The command line, which may hold settings.</param>
    public static async Task<int> RunAsync<TGame>(string[] args)
        where TGame : IGame, new()
    {
        if (ProductVersion.TryPrint(args))
            return 0;

        BatchScheduling.Begin();
        GameDefinition game;
        try
        {
            game = GameDefinition.Of<TGame>();
        }
        catch (Exception mistake) when (mistake is InvalidOperationException or ArgumentException or FormatException or KeyNotFoundException)
        {
            await ServiceStart.ReportAsync(ServerProcess.Name, [$"The game {typeof(TGame).Name} is invalid. {mistake.Message}"]);
            return ServiceStart.Refused;
        }

        WarmUp.Begin();
        return await ServerProcess.RunAsync(() => GameServerApp.Build(args, game: game));
    }
}
