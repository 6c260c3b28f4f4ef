using Grpc.Core;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Only processes of one generation work together. All builds of a release have the same one.</summary>
public static class MeshRelease
{
    /// <summary>The version in the names of the gRPC packages. It is also part of the key of the Raft port.</summary>
    public const int Generation = 3;

    /// <summary>Whether a call has failed because the peer is of another generation, which knows none of this one's services.</summary>
    public static bool IsOther(RpcException failure) => failure.StatusCode == StatusCode.Unimplemented;

    /// <summary>Tells an operator what to do about a peer of another generation.</summary>
    /// <param name="peer">The subject of the sentence, such as "The coordinator at ADDRESS".</param>
    public static string Refusal(string peer) =>
        $"{peer} runs another release, and two releases cannot run side by side. Stop all gateways, game servers and coordinators, " +
        "make a backup, and then start only the later release. See docs/upgrading.md.";
}
