using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>
/// The tick of every host: the process, the warm-up, the simulator and the test rigs. It does no I/O and reads no clock. A tick is
/// <see cref="Drain"/>, <see cref="Step"/> and <see cref="HandOut"/>.
/// </summary>
internal sealed class ServerLoop(Simulation.Simulation simulation, IServerHost host, LoadGovernor governor, LoginQueue logins)
{
    public void Drain()
    {
        DrainMesh();
        host.DrainStorage();
        host.DrainClients();
        if (logins.TakeSeatsShort() is > 0 and var seats)
            simulation.FreeSeats(seats);
    }

    /// <summary>
    /// Enough for <see cref="Simulation.Simulation.React"/>. Peers come first: after a pause, the end of a migrating region's log waits
    /// together with the map that would make it outdated.
    /// </summary>
    public void DrainMesh()
    {
        host.DrainPeers();
        host.DrainCoordinators();
    }

    /// <param name="input">The governor raises its snapshot interval and overload.</param>
    /// <param name="load">The smoothed share of a tick's period that the server needs.</param>
    public void Step(in TickInput input, double load)
    {
        governor.Step(load, simulation.PlayerCount);
        simulation.Step(input with
        {
            SnapshotInterval = Math.Max(input.SnapshotInterval, governor.SnapshotInterval),
            Overload = Math.Max(input.Overload, governor.Overload),
        });
    }

    /// <summary>Passes the simulation's output to the host, and clears it.</summary>
    public void HandOut()
    {
        var output = simulation.Output;
        var entries = output.Entries;
        for (var i = 0; i < entries.Count; i++)
        {
            var entry = entries[i];
            if (entry.Connection == OutputEntry.Journal)
                host.AppendToJournal(output.Bytes(entry));
            else if (!host.MayLeave(entry))
                continue;
            else if (entry.Peer is null)
                host.SendToClient(entry, output.Bytes(entry));
            else
                host.SendToPeer(entry.Peer, output.Bytes(entry));
        }

        foreach (var request in output.Requests)
            Dispatch(request);

        output.Clear();
        host.Flush();
    }

    private void Dispatch(SimulationRequest request)
    {
        switch (request)
        {
            case LoadPlayer load:
                host.Storage.Request(load);
                break;
            case LoadRegion load:
                host.Storage.Request(load);
                break;
            case LoadChunks load:
                host.Storage.Request(load);
                break;
            case LoadDirectives load:
                host.Storage.Request(load);
                break;
            case CollectParcels collect:
                host.Storage.Request(collect);
                break;
            case FinishTeleport finish:
                host.Storage.Request(finish);
                break;
            case ProbeDatabase probe:
                host.Storage.Request(probe);
                break;
            case SaveRegion save:
                host.Storage.Request(save);
                break;
            case StoreReport report:
                host.Store(report);
                break;
            case DisconnectClient disconnect:
                host.Disconnect(disconnect);
                break;
            case OfferStandby offer:
                host.Offer(offer);
                break;
            case GenerateChunk generate:
                host.Generate(generate);
                break;
            case ReleaseRegion release:
                host.Release(release);
                break;
            case SimulationEvent occurred:
                host.Record(occurred);
                break;
            default:
                throw new InvalidOperationException($"No handler is defined for the simulation request {request.GetType().Name}.");
        }
    }
}
