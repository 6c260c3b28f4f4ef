using Grpc.Core;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>Answers the other coordinators.</summary>
internal sealed class IntroductionService(RaftLog log, IHostApplicationLifetime lifetime) : Voting.Wire.Coordinators.CoordinatorsBase
{
    public override Task<Voting.Wire.Answer> Introduce(Voting.Wire.Card request, ServerCallContext context) => AnswerAsync(request, context.CancellationToken);

    public override Task Introductions(
        IAsyncStreamReader<Voting.Wire.Card> requestStream, IServerStreamWriter<Voting.Wire.Answer> responseStream, ServerCallContext context) =>
        CallStream.ServeAsync(requestStream, responseStream, AnswerAsync, context, lifetime.ApplicationStopping);

    private async Task<Voting.Wire.Answer> AnswerAsync(Voting.Wire.Card request, CancellationToken cancellation)
    {
        if (CardMessages.TryRead(request, RaftOptions.MembersMax) is not { } asker)
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, "The member status is invalid for this mesh. Check that Raft:Members is the same on all coordinators."));

        var answer = await log.AnswerAsync(asker, cancellation);
        return new Voting.Wire.Answer { Card = CardMessages.Write(answer.Card), HeardBeat = answer.HeardBeat, Invites = answer.Invites };
    }
}
