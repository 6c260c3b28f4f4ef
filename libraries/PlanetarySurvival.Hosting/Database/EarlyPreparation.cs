namespace PlanetarySurvival.Hosting.Database;

/// <summary>
/// The first preparation of the database, which begins while the orchestrator is still starting. The AppHost does not exit before it has ended: killing a
/// process tree first suspends it, so an exit at that moment would leave suspended processes behind.
/// </summary>
internal sealed class EarlyPreparation : IAsyncDisposable
{
    private Task _work = Task.CompletedTask;
    private Task? _untaken;

    public void Begin(Task work) => _untaken = _work = work;

    /// <summary>Returns the preparation once, to the database's first start, which reports its failure. Null afterwards.</summary>
    public Task? Take() => Interlocked.Exchange(ref _untaken, null);

    public async ValueTask DisposeAsync() => await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
