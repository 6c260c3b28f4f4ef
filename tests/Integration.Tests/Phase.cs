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

        await Application.UntilAsync(
            now => now is { Leader: not null, Players: 0 } && now.Regions.All(region => region is { Open: true, Backup: not null }) &&
                now.Servers.Count(server => server is { State: "ready", Regions: > 0 }) == Application.Servers,
            "a settled mesh without players", seconds: 180);
    }

    public ValueTask DisposeAsync() => default;
}
