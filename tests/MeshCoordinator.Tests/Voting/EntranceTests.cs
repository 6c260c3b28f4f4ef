using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Tests.Voting;

public sealed class EntranceTests : ICoordinatorPeers, IGenerations, IDisposable
{
    private static readonly MeshGroup Group = new(Guid.NewGuid(), 0);

    private readonly DirectoryInfo _disk = Directory.CreateTempSubdirectory("planetary-entrance-");
    private readonly Acquaintances _peer = new(TimeProvider.System);
    private Entrance? _entrance;

    [Fact]
    public async Task A_log_is_kept_when_a_peer_asks_at_the_same_time()
    {
        var folder = new MembershipFolder(_disk.FullName);
        var membership = new Membership(Group, folder.BeginLife(), [0, 1, 2]);
        folder.Write(membership);
        _entrance = new Entrance(
            self: 0, seats: 3, votersMax: 3, folder, this, this, new Standby(false, TimeProvider.System), TimeProvider.System, NullLogger.Instance);

        var entry = await _entrance.EnterAsync(TestContext.Current.CancellationToken);

        Assert.Equal(membership.Life, entry.Membership.Life);
    }

    public void Dispose() => _disk.Delete(recursive: true);

    // The peer's own question is answered before this one arrives.
    Task<IReadOnlyCollection<Answer>> ICoordinatorPeers.IntroduceAsync(Card self, CancellationToken cancellation)
    {
        Assert.Equal(Standing.Voting, self.Standing);
        _peer.Hear(_entrance!.Card);
        var card = new Card { Seat = 1, Standing = Standing.Voting, Group = Group, Voters = [0, 1, 2], Life = Guid.NewGuid() };
        return Task.FromResult<IReadOnlyCollection<Answer>>([new Answer(card, _peer.Hear(self), Invites: false)]);
    }

    Task<ActiveMesh?> IGenerations.ReadAsync(CancellationToken cancellation) => throw new InvalidOperationException("No log is to be begun.");

    Task<bool> IGenerations.TryBeginAsync(MeshGroup group, CancellationToken cancellation) => throw new InvalidOperationException("No log is to be begun.");
}
