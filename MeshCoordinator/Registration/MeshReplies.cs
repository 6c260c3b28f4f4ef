using System.Runtime.InteropServices;
using Google.Protobuf;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>Writes the replies to game servers, for the gRPC service and the simulator.</summary>
internal static class MeshReplies
{
    /// <summary>The state is null if the registration was not committed.</summary>
    public static Wire.RegisterReply Register(Holder holder, MeshState? state, Wire.Leadership leadership)
    {
        if (state is null || state.IsLive(holder.Incarnation))
            return new Wire.RegisterReply { Ok = state is not null, Leadership = leadership };

        var isRetired = state.Retired.Contains(holder.Incarnation);
        var problem = isRetired
            ? $"This incarnation of {holder.Server} was replaced, has left, or was reported dead. " +
                "Restart the server to get a new incarnation."
            : $"The mesh has reached its limit of {state.Servers.Count} servers.";
        return new Wire.RegisterReply { Problem = problem, Retired = isRetired, Leadership = leadership };
    }

    /// <summary>The answer is null if this coordinator does not lead.</summary>
    public static Wire.HeartbeatReply Heartbeat(
        Wire.HeartbeatRequest request, HeartbeatAnswer? answer, MeshMapView maps, Wire.Leadership leadership)
    {
        var reply = new Wire.HeartbeatReply { Request = request.Request, Leadership = leadership };
        if (answer is null)
            return reply;

        reply.Ok = answer.IsKnown;
        reply.Unknown = !answer.IsKnown;
        reply.Map = maps.IfNewer(answer.State, request.MapRevision, request.MapMark);
        reply.MeshTime = answer.MeshTime;
        reply.WorldTime = answer.WorldTime is var (now, running)
            ? new() { Now = now.ToUnixTimeMilliseconds(), Running = running.ToUnixTimeMilliseconds() }
            : null;
        reply.Isolations.AddRange(answer.Isolations.Select(isolation => Entry(isolation.Part, isolation.Detail, isSuspect: false)));
        reply.Isolations.AddRange(answer.Suspects.Select(part => Entry(part, "", isSuspect: true)));
        reply.Exclusion = answer.Exclusion is not var (reason, evidence, strikes, left) ? null : new()
        {
            Reason = (Wire.ExclusionReason)reason,
            Evidence = evidence,
            Strikes = (uint)strikes,
            MillisecondsLeft = (ulong)Math.Max(0, left.TotalMilliseconds),
        };
        reply.GameSupport = answer.GameSupport is var (components, givenUp)
            ? new()
            {
                Components = ByteString.CopyFrom(MemoryMarshal.AsBytes([components])),
                GivenUp = ByteString.CopyFrom(MemoryMarshal.AsBytes([givenUp])),
            }
            : null;
        reply.OthersReachDatabase = answer.OthersReachDatabase;
        reply.ReplicaChanges.AddRange(answer.ReplicaChanges.Select(MeshMapView.Entry));
        foreach (var (sender, payload) in answer.Relayed)
            reply.Relay.Add(new Wire.RelayedFrame { Server = sender, Payload = UnsafeByteOperations.UnsafeWrap(payload) });
        foreach (var (asked, decision) in answer.Leases)
            reply.Leases.Add(new Wire.Lease { Region = asked.Region.Packed, Epoch = asked.Epoch, Answer = Answer(decision) });
        return reply;
    }

    private static Wire.Isolation Entry(WorldPart part, string detail, bool isSuspect) =>
        new() { Region = part.Region.Packed, Player = part.Player.Value, Handler = part.Handler, Detail = detail, Suspect = isSuspect };

    private static Wire.LeaseAnswer Answer(LeaseDecision decision) => decision switch
    {
        LeaseDecision.Granted => Wire.LeaseAnswer.Granted,
        LeaseDecision.Refused => Wire.LeaseAnswer.Refused,
        LeaseDecision.Reserved => Wire.LeaseAnswer.Reserved,
        _ => Wire.LeaseAnswer.NotYet,
    };
}
