using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A server of a rig with many players. It generates each chunk once for all tests.</summary>
/// <param name="simulation">The server's core.</param>
/// <param name="stored">The entities that regions are loaded with.</param>
/// <param name="places">Where each player enters the world.</param>
internal abstract class RigServer(Simulation simulation, EntityRecord[] stored, Dictionary<PlayerId, WorldPosition> places)
    : MemoryServer(simulation)
{
    private static readonly ConcurrentDictionary<ChunkId, ChunkVoxels> Chunks = new();

    /// <summary>The players' rows in all checkpoints so far.</summary>
    public long RowsSaved { get; private set; }

    /// <summary>What the database says, such as mutes and blocks; null if it does not answer.</summary>
    public Directives? Directives { get; set; } = new();

    public override void Generate(GenerateChunk request) => Answer(() =>
    {
        var made = Chunks.GetOrAdd(request.Blank.Id, id => ChunkVoxels.Generate(GameRig.Planet, id));
        made.Density.CopyTo(request.Blank.Density, 0);
        made.Material.CopyTo(request.Blank.Material, 0);
        Simulation.ChunkGenerated(request.Blank);
    });

    public override void Request(SaveRegion request)
    {
        RowsSaved += request.Players.Count;
        base.Request(request);
    }

    protected override PlayerLoad Read(LoadPlayer request) => new(
        request.Connection, request.Player, request.Session, LoadOutcome.Claimed, 1, RegionId.At(places[request.Player], 0),
        places[request.Player], default);

    protected override Directives? Read(LoadDirectives request) => Directives;

    protected override RegionLoad Read(LoadRegion request) => GameRig.Load(request, stored);
}
