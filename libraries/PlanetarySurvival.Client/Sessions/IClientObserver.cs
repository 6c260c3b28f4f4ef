using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>Tells the fault simulator's oracles what a client receives and believes.</summary>
internal interface IClientObserver
{
    /// <summary>The client has decoded a snapshot, and has yet to decide whether it believes it.</summary>
    void OnSnapshotRead(ServerConnection connection, in Snapshot snapshot);

    /// <summary>The client goes on from this snapshot, which is the newest of its primary.</summary>
    void OnSnapshotApplied(in Snapshot snapshot);

    /// <summary>The client resumes its inputs, usually on a new primary. After a welcome, the snapshot has tick 0 and no state.</summary>
    void OnFollowed(in Snapshot first, bool isRenumbered);

    /// <summary>The client has processed a message of any kind.</summary>
    void OnMessage(ServerConnection connection, ReadOnlySpan<byte> message, bool isMalformed);
}
