namespace PlanetarySurvival.Integration.Tests;

/// <summary>Tests that have a shared mesh to themselves. Each starts when the players and faults of the previous one are gone.</summary>
public abstract class Phase : IAsyncLifetime
{
    protected abstract MeshApplication Application { get; }

    /// <summary>True for tests of failover, which a longer lease would make easier to pass.</summary>
    protected virtual bool NeedsDefaultLease => false;

    public async ValueTask InitializeAsync()
    {
        if (NeedsDefaultLease && Application.Lease is not null)
        {
            Application.Lease = null;
            await Application.RestartAsync();
        }

        // Three tests that happen to kill the same server would make the leader exclude it for minutes (rule F7).
        await Application.ReadmitServersAsync();
        await Application.UntilSettledAsync();
    }

    public ValueTask DisposeAsync() => default;
}
