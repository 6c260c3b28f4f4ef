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
    private readonly CallStream<Wire.Card, Wire.Answer>[] _streams;

    public CoordinatorPeers(IOptions<CoordinatorOptions> coordinators, IOptions<MeshSecretOptions> secret)
    {
        _channels = [.. coordinators.Value.Coordinators.Select(address => MeshChannel.Create(address, secret.Value.Secret))];
        _streams =
        [
            .. _channels.Select(channel => new Wire.Coordinators.CoordinatorsClient(channel))
                .Select(client => new CallStream<Wire.Card, Wire.Answer>(client.Introductions, client.IntroduceAsync)),
        ];
    }

    public async Task<IReadOnlyCollection<Answer>> IntroduceAsync(Card self, CancellationToken cancellation)
    {
        var answers = await Task.WhenAll(_streams.Where((_, seat) => seat != self.Seat).Select(stream => AskAsync(stream, self, cancellation)));
        return [.. answers.OfType<Answer>()];
    }

    public void Dispose()
    {
        foreach (var channel in _channels)
            channel.Dispose();
    }

    private async Task<Answer?> AskAsync(CallStream<Wire.Card, Wire.Answer> stream, Card self, CancellationToken cancellation)
    {
        try
        {
            // If a starting coordinator's card arrived twice, the peer would report its beat as already heard, and it would discard a good log.
            var message = CardMessages.Write(self);
            var answer = await (self.IsStarting
                ? stream.SendOnceAsync(message, AnswerTimeMax, cancellation)
                : stream.SendAsync(message, AnswerTimeMax, cancellation));
            return CardMessages.TryRead(answer.Card, _channels.Length) is { } card ? new Answer(card, answer.HeardBeat, answer.Invites) : null;
        }
        catch (RpcException)
        {
            cancellation.ThrowIfCancellationRequested();

            // It is not there, or starts just now: it is asked again soon, and what follows from its silence is decided by who called.
            return null;
        }
    }
}
