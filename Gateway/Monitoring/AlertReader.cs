using System.Text.Json;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Monitoring;

/// <summary>Asks AlertManager which alerts fire.</summary>
internal sealed class AlertReader : IDisposable
{
    // What is silenced, or follows from something else, is nobody's concern now.
    private const string Firing = "/api/v2/alerts?silenced=false&inhibited=false";
    private const int AnswerBytesMax = 4 * 1024 * 1024;

    private static readonly string[] Severities = ["critical", "warning"];

    private readonly HttpClient? _http;

    public AlertReader(IOptions<MonitoringOptions> options, CallTimeouts timeouts)
    {
        if (options.Value.AlertManager is { Length: > 0 } address)
        {
            _http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
            {
                BaseAddress = new Uri(address),
                Timeout = timeouts.AlertManager,
                MaxResponseContentBufferSize = AnswerBytesMax,
            };
        }
    }

    /// <summary>Whether there is an AlertManager to ask.</summary>
    public bool IsThere => _http is not null;

    /// <summary>Those that fire, the gravest first and then the oldest; null if it does not answer.</summary>
    public async Task<IReadOnlyList<Alert>?> ReadAsync(CancellationToken cancellation)
    {
        if (_http is null)
            return null;

        try
        {
            var alerts = await _http.GetFromJsonAsync<ManagedAlert[]>(Firing, JsonBody.Options, cancellation) ?? [];
            return [.. alerts.Select(Alert.Of).OrderBy(alert => (uint)Array.IndexOf(Severities, alert.Severity)).ThenBy(alert => alert.Since)];
        }
        catch (Exception problem) when (problem is HttpRequestException or JsonException ||
            (problem is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            return null;
        }
    }

    public void Dispose() => _http?.Dispose();
}

/// <summary>A firing alert.</summary>
/// <param name="Name">The alert's name. <c>docs/runbook.md</c> has a section for each.</param>
/// <param name="Severity">critical, warning or info.</param>
/// <param name="Summary">A one-sentence summary.</param>
/// <param name="Instance">The affected service instance; empty if the alert concerns the whole mesh.</param>
/// <param name="Since">When the alert started firing.</param>
internal sealed record Alert(string Name, string Severity, string Summary, string Instance, DateTimeOffset Since)
{
    public static Alert Of(ManagedAlert alert) => new(
        alert.Labels.GetValueOrDefault("alertname", ""), alert.Labels.GetValueOrDefault("severity", ""), alert.Annotations.GetValueOrDefault("summary", ""),
        alert.Labels.GetValueOrDefault("instance", ""), alert.StartsAt);
}

/// <summary>An alert as AlertManager tells it, as far as it is of use here.</summary>
internal sealed record ManagedAlert(Dictionary<string, string> Labels, Dictionary<string, string> Annotations, DateTimeOffset StartsAt);
