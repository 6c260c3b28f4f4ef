using System.Text.Json;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>Asks the game servers which regions they keep closed. Such a server still counts as ready, since its other regions run.</summary>
internal sealed class ClosureNotices(HttpClient http, IReadOnlyList<(string Name, int Port)> servers)
{
    private readonly Dictionary<string, Dictionary<string, string>> _closed = [];

    /// <summary>How many regions a server kept closed when it last answered.</summary>
    public int CountOf(string server) => _closed.GetValueOrDefault(server)?.Count ?? 0;

    /// <summary>One line for each closure that began, changed or ended since the last call.</summary>
    public async Task<IReadOnlyList<string>> ReadChangesAsync(CancellationToken cancellation)
    {
        var lines = new List<string>();
        var answers = await Task.WhenAll(servers.Select(server => ReadAsync(server.Port, cancellation)));
        foreach (var ((name, _), now) in servers.Zip(answers))
        {
            if (now is null)
                continue;

            var before = _closed.GetValueOrDefault(name) ?? [];
            lines.AddRange(now.Except(before).Select(closed => $"Region {closed.Key} stays closed on {name}: {closed.Value}"));
            lines.AddRange(before.Keys.Except(now.Keys).Select(region => $"Region {region} is no longer closed on {name}."));
            _closed[name] = now;
        }

        return lines;
    }

    // Details by region; null if the server does not answer.
    private async Task<Dictionary<string, string>?> ReadAsync(int port, CancellationToken cancellation)
    {
        try
        {
            // Probes leave no trace in the dashboard, so the report is read only when the probe gives a reason to.
            using var ready = await http.GetAsync($"http://127.0.0.1:{port}/ready", cancellation);
            if ((await ready.Content.ReadAsStringAsync(cancellation)).Contains("journal: Healthy", StringComparison.Ordinal))
                return [];

            var report = await http.GetFromJsonAsync<Report>($"http://127.0.0.1:{port}/v1/server", cancellation);
            return report?.Regions.Where(region => region.Closed is not null)
                .ToDictionary(region => region.Id, region => string.Concat(region.Closed!.Detail.Where(letter => !char.IsControl(letter))));
        }
        catch (Exception problem) when (problem is HttpRequestException or JsonException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            // The watcher reports a server that is down.
            return null;
        }
    }

    private sealed record Report(IReadOnlyList<Region> Regions);

    private sealed record Region(string Id, Closure? Closed);

    private sealed record Closure(string Detail);
}
