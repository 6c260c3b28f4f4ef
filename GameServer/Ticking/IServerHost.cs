using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Streaming;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>The I/O of a <see cref="ServerLoop"/>. The tick thread calls every member, and none may wait.</summary>
internal interface IServerHost
{
    IStorage Storage { get; }

    /// <summary>Gives the simulation the links and frames of other servers that have arrived since the last call.</summary>
    void DrainPeers();

    /// <summary>The same for maps and leases.</summary>
    void DrainCoordinators();

    /// <summary>The same for the results of the database, the journal and the terrain worker.</summary>
    void DrainStorage();

    /// <summary>The same for the messages of clients and operators.</summary>
    void DrainClients();

    /// <summary>Whether a message may still be sent, because its lease has not expired (invariant I1).</summary>
    bool MayLeave(in OutputEntry entry);

    void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message);

    void SendToPeer(string peer, ReadOnlySpan<byte> frame);

    void AppendToJournal(ReadOnlySpan<byte> record);

    void Disconnect(DisconnectClient request);

    void Offer(OfferStandby request);

    void Store(StoreReport request);

    void Generate(GenerateChunk request);

    void Release(ReleaseRegion request);

    void Record(SimulationEvent occurred);

    /// <summary>The output of a tick is complete.</summary>
    void Flush();
}
