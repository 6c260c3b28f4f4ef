using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer;

/// <summary>Runs the server to its end and says how it went.</summary>
internal static class ServerProcess
{
    /// <summary>It was stopped.</summary>
    public const int Stopped = 0;

    /// <summary>A tick threw or hung.</summary>
    public const int TickFailed = 70;

    /// <summary>The coordinators no longer accept this incarnation. A restart helps.</summary>
    public const int Retired = 75;

    public const string Name = "game server";

    /// <summary>Builds, runs, and returns the exit code.</summary>
    public static async Task<int> RunAsync(Func<WebApplication> build)
    {
        if (await ServiceStart.TryAsync(Name, build) is not { } app)
            return ServiceStart.Refused;

        var ticks = app.Services.GetRequiredService<TickLoop>();
        var gate = app.Services.GetRequiredService<MigrationGate>();
        var mesh = app.Services.GetRequiredService<ServerNode>();
        var stoppedCleanly = await ServiceStart.RunToEndAsync(app);
        await ServiceStart.ReportAsync(Name, gate.Conflicts);
        var code = gate.Conflicts.Count > 0 ? ServiceStart.Refused
            : ticks.Failure is not null ? TickFailed
            : mesh.IsRetired ? Retired
            : stoppedCleanly ? Stopped : ServiceStart.Refused;
        await app.DisposeAsync();
        return code;
    }
}
