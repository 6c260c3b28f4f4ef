using System.Net;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>
/// The way to a server through the gateway: asks for a ticket, again and again with growing pauses, until one leads in or time is up.
/// It is polled like the rest of the client.
/// </summary>
internal sealed class TicketSearch(IGatewayRequests gateway, GameClientOptions options) : IDisposable
{
    private TicketRequest _wanted = new(options.UseRelay, Client: default);
    private CancellationTokenSource? _cancellation;
    private Task<FoundServer>? _request;
    private TimeSpan _begunAt;
    private TimeSpan _nextAt;
    private int _tries;
    private bool _isReconnect;

    public bool Active { get; private set; }

    public Task? PendingTicket => _request;

    /// <summary>As the gateway last said; null if the player is in no login queue.</summary>
    public int? QueuePosition { get; private set; }

    /// <summary>Why the last try failed; empty before the first.</summary>
    public ClientProblem Problem { get; private set; } = ClientProblem.None;

    /// <summary>Whether another try can only fail the same way.</summary>
    public bool Hopeless { get; private set; }

    /// <summary>Begins a deliberate login. Only its first ticket takes the player over from another device; all later ones are reconnects.</summary>
    public void BeginLogin(TimeSpan now)
    {
        _wanted = _wanted with { Resume = null };
        Begin(now, isReconnect: false);
    }

    /// <param name="now">The client's time.</param>
    /// <param name="isReconnect">Whether the player was in the world, and has lost its server.</param>
    public void Begin(TimeSpan now, bool isReconnect)
    {
        _isReconnect = isReconnect;

        // A search that begins anew, as after a sleep, keeps its turn.
        if (!Active)
            _wanted = _wanted with { QueuePass = null };
        Stop();
        Active = true;
        (_begunAt, _nextAt, _tries, Problem, Hopeless) = (now, now, 0, ClientProblem.None, false);
    }

    public void Stop()
    {
        Active = false;
        QueuePosition = null;
        _request = null;
        _cancellation?.Cancel();
        _cancellation?.Dispose();
        _cancellation = null;
    }

    public bool TimeIsUp(TimeSpan now) => now - _begunAt > (_isReconnect ? options.ReconnectMax : options.SearchMax);

    /// <summary>A ticket if one has come since the last call; null while waiting, between tries, or without hope.</summary>
    public FoundServer? Poll(TimeSpan now)
    {
        if (!Active || Hopeless)
            return null;

        if (_request is null)
        {
            if (now < _nextAt)
                return null;

            _cancellation ??= new CancellationTokenSource();
            _request = gateway.FindServerAsync(_wanted, _cancellation.Token);

            // Whether another thread is done already is chance, which a simulated clock could not replay.
            return null;
        }

        if (!_request.IsCompleted)
            return null;

        var request = _request;
        _request = null;
        if (request.IsCompletedSuccessfully)
        {
            _wanted = _wanted with { Resume = request.Result.Ticket.Session };
            QueuePosition = null;
        }

        if (request.IsCompletedSuccessfully && request.Result.Place is not null)
            return request.Result;

        Fail(request, now);
        return null;
    }

    /// <summary>The ticket did not lead in: the next try begins after a pause.</summary>
    public void Retry(ClientProblem problem, TimeSpan now, TimeSpan? retryAfter = null)
    {
        Problem = problem;
        var pause = Math.Min(options.BackOffMax.TotalMilliseconds, options.BackOffMin.TotalMilliseconds * Math.Pow(2, Math.Min(_tries, 16)));
        _tries++;

        // Spread, so that a crowd that lost its server does not come back in one instant.
        var spread = pause * (0.75 + 0.5 * options.Random.NextDouble());
        _nextAt = now + (retryAfter ?? TimeSpan.FromMilliseconds(spread));
    }

    public void Dispose() => Stop();

    private void Fail(Task<FoundServer> request, TimeSpan now)
    {
        if (request.IsCompletedSuccessfully)
        {
            var ticket = request.Result.Ticket;
            Retry(new ClientProblem(ProblemReason.ServerGone, $"Cannot resolve host '{ticket.Relay?.Host ?? ticket.Host}' for {ticket.Server}."), now);
        }
        else if (request.Exception?.InnerException is GatewayException { Queue: { } place } full)
        {
            _wanted = _wanted with { QueuePass = place.Pass };
            QueuePosition = place.Position;
            _begunAt = now;
            Retry(new ClientProblem(ProblemReason.Queued, $"The server is full. The player is number {place.Position} in the queue."), now, full.RetryAfter);
        }
        else if (request.Exception?.InnerException is GatewayException failure)
        {
            if (failure.IsProgress)
                _begunAt = now;

            // While no gateway runs, some ingress controllers answer 404 for the address that has worked before.
            Hopeless = !failure.Transient && !(_isReconnect && failure.Status == HttpStatusCode.NotFound);
            var text = failure is { Reason: ProblemReason.Banned, Detail: { } ban } ? ban : failure.Message;
            Retry(new ClientProblem(failure.Reason, text), now, failure.RetryAfter);
        }
        else
        {
            // Not one of the gateway's failures: a mistake of ours, which must not vanish.
            request.GetAwaiter().GetResult();
        }
    }
}
