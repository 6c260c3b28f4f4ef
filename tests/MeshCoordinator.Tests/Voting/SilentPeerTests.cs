using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

/// <summary>A standby in which one coordinator does not answer, so that each round of questions lasts until its deadline.</summary>
public sealed class SilentPeerTests : ICoordinatorPeers, IGenerations, IDisposable
{
    private readonly DirectoryInfo _disk = Directory.CreateTempSubdirectory("planetary-entrance-");
    private readonly ActiveMesh _lost = new(Guid.NewGuid(), NextGeneration: 5, DateTime.UnixEpoch);
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task The_silence_of_the_active_mesh_is_noticed_all_the_same()
    {
        using var stop = new CancellationTokenSource();
        var standby = new Standby(isConfigured: true, _time);
        var entrance = new Entrance(self: 0, seats: 3, votersMax: 3, new(_disk.FullName), this, this, standby, _time, NullLogger.Instance);

        // Without the test's synchronization context, all that is due runs within Advance.
        SynchronizationContext.SetSynchronizationContext(null);
        var entering = entrance.EnterAsync(stop.Token);
        for (var step = 0; step < 300; step++)
            _time.Advance(TimeSpan.FromMilliseconds(100));

        Assert.True(standby.IsStandingBy);
        Assert.True(standby.Silence >= Standby.SilenceOfLostMesh, $"{standby.Silence}");
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => entering);
    }

    public void Dispose() => _disk.Delete(recursive: true);

    async Task<IReadOnlyCollection<Answer>> ICoordinatorPeers.IntroduceAsync(Card self, CancellationToken cancellation)
    {
        await Task.Delay(TimeSpan.FromSeconds(2), _time, cancellation);
        return [new Answer(new Card { Seat = 1, Standing = Standing.Empty }, HeardBeat: 0, Invites: false)];
    }

    Task<ActiveMesh?> IGenerations.ReadAsync(CancellationToken cancellation) => Task.FromResult<ActiveMesh?>(_lost);

    Task<bool> IGenerations.TryBeginAsync(MeshGroup group, CancellationToken cancellation) =>
        throw new InvalidOperationException("A standby begins no log.");
}
