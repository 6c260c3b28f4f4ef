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
                StatusCode.InvalidArgument, "This is no card of a coordinator of this mesh: is Raft:Members the same everywhere?"));

        var answer = await log.AnswerAsync(asker, context.CancellationToken);
        return new Voting.Wire.Answer { Card = CardMessages.Write(answer.Card), HeardBeat = answer.HeardBeat, Invites = answer.Invites };
    }
}
