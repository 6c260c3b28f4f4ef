using Grpc.Core;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>Answers the other coordinators.</summary>
internal sealed class IntroductionService(RaftLog log) : Voting.Wire.Coordinators.CoordinatorsBase
{
    public override async Task<Voting.Wire.Answer> Introduce(Voting.Wire.Card request, ServerCallContext context)
    {
        if (CardMessages.TryRead(request, RaftOptions.MembersMax) is not { } asker)
            throw new RpcException(new Status(
                StatusCode.InvalidArgument, "The member status is invalid for this mesh. Check that Raft:Members is the same on all coordinators."));

        var answer = await log.AnswerAsync(asker, context.CancellationToken);
        return new Voting.Wire.Answer { Card = CardMessages.Write(answer.Card), HeardBeat = answer.HeardBeat, Invites = answer.Invites };
    }
}
