namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>
/// Paces ticket requests when a crowd returns at once. Unpaced, each query of a request would queue behind those of all others, and most would time out with
/// their work half done. Only the first query takes a turn: it slows down when the later steps pile up, and a request that waits for a silent game server
/// holds up nobody.
/// </summary>
internal sealed class TicketQueue : IDisposable
{
    /// <summary>Requests that run their first query at the same time.</summary>
    public const int Turns = 8;

    /// <summary>Leaves time for the rest of the request within the SDK's timeout of 15 s.</summary>
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(8);

    private readonly SemaphoreSlim _turns = new(Turns);

    /// <summary>Runs the first query of a request when it is its turn, unless the wait is too long.</summary>
    public async Task<(bool HasRun, T? Result)> TryRunAsync<T>(Func<Task<T>> query, CancellationToken cancellation)
    {
        if (!await _turns.WaitAsync(WaitMax, cancellation))
            return default;

        try
        {
            return (true, await query());
        }
        finally
        {
            _turns.Release();
        }
    }

    public void Dispose() => _turns.Dispose();
}
