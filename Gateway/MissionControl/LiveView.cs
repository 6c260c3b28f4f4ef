using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Monitoring;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.MissionControl;

/// <summary>Asks all game servers where their players are, as long as somebody looks, and tells everybody who does the same.</summary>
internal sealed class LiveView(MeshBoard board, ClosureBoard closures, GameServerCalls servers, AlertReader alerts, SharedCache cache) : BackgroundService
{
    /// <summary>Who comes later has to wait until one of these goes.</summary>
    public const int WatchersMax = 50;

    private const int UpdatesPerBoundaryRead = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan BetweenAlerts = TimeSpan.FromSeconds(1);

    /// <summary>Who reads no faster is sent no more.</summary>
    private static readonly TimeSpan SendingMax = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private TaskCompletionSource<Picture> _next = NewPromise();
    private TaskCompletionSource _watched = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _watchers;

    /// <summary>Takes a seat for somebody who wants to look; false if all are taken.</summary>
    public bool TryJoin()
    {
        lock (_lock)
        {
            if (_watchers == WatchersMax)
                return false;

            _watchers++;
            _watched.TrySetResult();
            return true;
        }
    }

    /// <summary>Gives the seat back.</summary>
    public void Leave()
    {
        lock (_lock)
        {
            if (--_watchers == 0)
                _watched = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Sends every new picture until the other side has had enough. Those that come while one is sent are left out.</summary>
    public async Task ShowAsync(WebSocket socket, CancellationToken cancellation)
    {
        var (known, joined) = (0UL, Stopwatch.GetTimestamp());
        while (true)
        {
            // A silent server can delay an update by seconds. A new viewer must not start with a map from before it connected.
            var picture = await _next.Task.WaitAsync(cancellation);
            if (picture.Sampled < joined)
                continue;

            using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            patience.CancelAfter(SendingMax);
            if (picture.Revision != known)
                await socket.SendAsync(picture.Regions, WebSocketMessageType.Text, true, patience.Token);
            await socket.SendAsync(picture.Now, WebSocketMessageType.Text, true, patience.Token);
            known = picture.Revision;
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        var (revision, regions) = (0UL, Array.Empty<byte>());
        var (firing, asked) = (Array.Empty<Alert>() as IReadOnlyList<Alert>, 0L);
        for (var update = 0L; !stoppingToken.IsCancellationRequested; update++)
        {
            await _watched.Task.WaitAsync(stoppingToken);
            await timer.WaitForNextTickAsync(stoppingToken);

            var sampled = Stopwatch.GetTimestamp();
            var mesh = board.Current;
            if (mesh.Revision != revision || regions.Length == 0)
                (revision, regions) = (mesh.Revision, JsonSerializer.SerializeToUtf8Bytes(RegionsNews.Of(mesh), JsonBody.Options));
            if (alerts.IsThere && Environment.TickCount64 - asked > BetweenAlerts.TotalMilliseconds)
                (firing, asked) = (await alerts.ReadAsync(stoppingToken), Environment.TickCount64);

            var looks = await Task.WhenAll(mesh.Servers.Select(server =>
                server.IsInService ? servers.LookAsync(server, stoppingToken) : Task.FromResult<LookReply?>(null)));
            var news = MeshNews.Of(mesh, looks, alerts.IsThere ? firing : [], closures);
            if (update % UpdatesPerBoundaryRead == 0)
                news = news with { Boundaries = (await BoundaryReport.ReadAsync(cache, mesh.Regions))?.Regions ?? [] };
            var now = JsonSerializer.SerializeToUtf8Bytes(news, JsonBody.Options);
            Interlocked.Exchange(ref _next, NewPromise()).SetResult(new Picture(sampled, revision, regions, now));
        }
    }

    private static TaskCompletionSource<Picture> NewPromise() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Two messages: the first only for who does not know this revision.</summary>
    private sealed record Picture(long Sampled, ulong Revision, byte[] Regions, byte[] Now);
}
