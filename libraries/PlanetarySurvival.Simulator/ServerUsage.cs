using System.Diagnostics;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

/// <summary>What the processes of one game server have computed and sent since the last <see cref="Clear"/>. Bytes are payload.</summary>
internal sealed class ServerUsage
{
    /// <summary>Real time without garbage collections, which the simulator causes.</summary>
    public static TimeSpan Clock => Stopwatch.GetElapsedTime(0) - GC.GetTotalPauseDuration();

    public List<TimeSpan> Ticks { get; } = [];

    public long BytesToClients { get; private set; }

    public long BytesToJournal { get; private set; }

    public Dictionary<byte, long> BytesToPeers { get; } = [];

    /// <summary>Requests to the database, by type.</summary>
    public Dictionary<string, int> Requests { get; } = [];

    /// <summary>The rows that its checkpoints write.</summary>
    public int Rows { get; private set; }

    public void Count(OutputBuffer output)
    {
        foreach (var entry in output.Entries)
        {
            var bytes = output.Bytes(entry);
            if (entry.Connection == OutputEntry.Journal)
                BytesToJournal += bytes.Length;
            else if (entry.Peer is null)
                BytesToClients += bytes.Length;
            else
                BytesToPeers[bytes[0]] = BytesToPeers.GetValueOrDefault(bytes[0]) + bytes.Length;
        }

        foreach (var request in output.Requests)
        {
            if (request is SaveRegion or LoadRegion or LoadPlayer or LoadChunks or LoadDirectives or ProbeDatabase or FinishTeleport)
                Requests[request.GetType().Name] = Requests.GetValueOrDefault(request.GetType().Name) + 1;
            if (request is SaveRegion save)
                Rows += 1 + save.Players.Count + save.Chunks.Count + save.Entities.Count;
        }
    }

    public void Clear()
    {
        Ticks.Clear();
        BytesToPeers.Clear();
        Requests.Clear();
        (BytesToClients, BytesToJournal, Rows) = (0, 0, 0);
    }
}
