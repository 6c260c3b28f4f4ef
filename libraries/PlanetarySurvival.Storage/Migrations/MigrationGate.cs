namespace PlanetarySurvival.Storage;

/// <summary>Opens when the program's tables are up to date and every <see cref="IWorldCheck"/> has passed.</summary>
public sealed class MigrationGate
{
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether the tables are up to date.</summary>
    public bool IsOpen => _opened.Task.IsCompleted;

    /// <summary>Why the program must not run on this world. If there is a reason, the gate never opens and the program is stopped.</summary>
    public IReadOnlyList<string> Conflicts { get; set; } = [];

    /// <summary>Waits until the tables are up to date, for as long as the database is away.</summary>
    public Task WaitAsync(CancellationToken cancellation) => _opened.Task.WaitAsync(cancellation);

    internal void Open() => _opened.TrySetResult();
}
