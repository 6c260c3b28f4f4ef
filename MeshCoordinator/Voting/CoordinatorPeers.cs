using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Options;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Voting;

/// <summary>The other coordinators by their gRPC ports.</summary>
internal sealed class CoordinatorPeers : ICoordinatorPeers, IDisposable
{
    private static readonly TimeSpan AnswerTimeMax = TimeSpan.FromSeconds(2);

    private readonly GrpcChannel[] _channels;

    public CoordinatorPeers(IOptions<CoordinatorOptions> coordinators, IOptions<MeshSecretOptions> secret) =>
        _channels = [.. coordinators.Value.Coordinators.Select(address => MeshChannel.Create(address, secret.Value.Secret))];

    public async Task<IReadOnlyCollection<Answer>> IntroduceAsync(Card self, CancellationToken cancellation)
    {
        var message = CardMessages.Write(self);
        var answers = await Task.WhenAll(_channels.Where((_, seat) => seat != self.Seat).Select(channel => AskAsync(channel, message, cancellation)));
        return [.. answers.OfType<Answer>()];
    }

    public void Dispose()
    {
        foreach (var channel in _channels)
            channel.Dispose();
    }

    private async Task<Answer?> AskAsync(GrpcChannel channel, Wire.Card self, CancellationToken cancellation)
    {
        try
        {
            var answer = await new Wire.Coordinators.CoordinatorsClient(channel).IntroduceAsync(
                self, deadline: DateTime.UtcNow + AnswerTimeMax, cancellationToken: cancellation);
            return CardMessages.TryRead(answer.Card, _channels.Length) is { } card ? new Answer(card, answer.HeardBeat, answer.Invites) : null;
        }
        catch (RpcException) when (!cancellation.IsCancellationRequested)
        {
            // It is not there, or starts just now: it is asked again soon, and what follows from its silence is decided by who called.
            return null;
        }
    }
}
