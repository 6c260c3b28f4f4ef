using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client.Names;

/// <summary>Players' names, looked up at the gateway in batches. It is polled like the rest of the client.</summary>
internal sealed class NameCache(IGatewayRequests gateway) : IDisposable
{
    /// <summary>Beyond this, the name that was looked up first is dropped.</summary>
    public const int KnownMax = 4096;

    /// <summary>The gateway's limit for one request. Further players are asked for when the game wants them again.</summary>
    public const int BatchMax = 100;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    // Null for a player without an account, so that it is not looked up again.
    private readonly Dictionary<PlayerId, string?> _known = [];
    private readonly Queue<PlayerId> _oldestFirst = [];
    private readonly HashSet<PlayerId> _wanted = [];
    private readonly CancellationTokenSource _disposal = new();
    private PlayerId[] _asked = [];
    private Task<Dictionary<PlayerId, string>>? _request;
    private TimeSpan _nextAt;

    /// <summary>Why lookups have stopped. A refusal is not retried: an outdated password would use up the account's login attempts.</summary>
    public ClientProblem Warning { get; private set; } = ClientProblem.None;

    /// <summary>The name if it is known. Otherwise the next batch asks for it.</summary>
    public string? Find(PlayerId player)
    {
        if (!_known.TryGetValue(player, out var name) && _wanted.Count < BatchMax)
            _wanted.Add(player);
        return name;
    }

    /// <summary>Takes in a response, or starts the next request.</summary>
    public void Poll(TimeSpan now)
    {
        if (_request is { IsCompleted: true } completed)
        {
            _request = null;
            Take(completed, now);
        }
        else if (_request is null && _wanted.Count > 0 && now >= _nextAt && Warning.Reason == ProblemReason.None)
        {
            _asked = [.. _wanted];
            _request = gateway.GetNamesAsync(_asked, _disposal.Token);
        }
    }

    /// <summary>Allows lookups again after a refusal.</summary>
    public void Restart() => Warning = ClientProblem.None;

    public void Dispose()
    {
        _disposal.Cancel();
        _disposal.Dispose();
    }

    private void Take(Task<Dictionary<PlayerId, string>> request, TimeSpan now)
    {
        if (request.Exception?.InnerException is GatewayException failure)
        {
            _nextAt = now + (failure.RetryAfter ?? PauseAfterFailure);
            if (!failure.Transient)
                Warning = new ClientProblem(failure.Reason, $"Player names cannot be looked up. {failure.Message}");
            return;
        }

        _nextAt = now + Pause;
        var names = request.GetAwaiter().GetResult();
        foreach (var player in _asked)
        {
            if (_known.Count == KnownMax)
                _known.Remove(_oldestFirst.Dequeue());
            _known[player] = names.GetValueOrDefault(player);
            _oldestFirst.Enqueue(player);
            _wanted.Remove(player);
        }
    }
}
