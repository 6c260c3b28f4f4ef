using System.Diagnostics.Metrics;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Status;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>The gauges of a server's <see cref="Backlog"/>.</summary>
internal static class BacklogGauges
{
    /// <summary>Stands for orders and returned items, which are no messages of the game.</summary>
    private const string Mesh = "mesh";

    public static void Create(Meter meter, Backlog backlog, GameDefinition? game)
    {
        var names = (game?.Handlers ?? []).Select(handler => handler.Event).Where(layout => layout?.Role == Layout.Roles.Message)
            .Distinct().ToDictionary(layout => (int)layout!.Number, layout => layout!.Name);
        names[0] = Mesh;
        meter.CreateObservableGauge(
            "game_backlog", () => ByKind(used => used.Count),
            description: "Timers, pending messages and named entities in this server's regions.");
        meter.CreateObservableGauge(
            "game_backlog_share", () => ByKind(used => used.Share),
            description: "The share of its limit that the fullest region uses.");
        meter.CreateObservableGauge(
            "game_late_seconds",
            () => from late in backlog.LateSeconds.Index()
                  where late.Item > 0 || late.Index == 0
                  select new Measurement<double>(late.Item, [new("message", names.GetValueOrDefault(late.Index) ?? $"#{late.Index}")]),
            description: "How late the oldest timer or message is that cannot take effect.");

        Measurement<double>[] ByKind(Func<Occupancy, double> value) =>
        [
            new(value(backlog.Timers), [new("kind", "timers")]),
            new(value(backlog.Messages), [new("kind", "messages")]),
            new(value(backlog.NamedEntities), [new("kind", "named_entities")]),
        ];
    }
}
