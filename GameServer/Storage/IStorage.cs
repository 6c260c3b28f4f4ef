using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The world's database, as the tick sees it. No method waits: each result reaches the simulation before a later tick.</summary>
internal interface IStorage
{
    void Request(LoadPlayer request);

    void Request(LoadRegion request);

    void Request(LoadChunks request);

    void Request(LoadDirectives request);

    void Request(CollectParcels request);

    void Request(FinishTeleport request);

    void Request(ProbeDatabase request);

    void Request(SaveRegion request);
}
