using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulator;

/// <summary>Fills the database with what long play leaves behind, before the mesh starts.</summary>
internal static class OldWorld
{
    private const ulong FirstStructure = 1_000_000;
    private const ulong Structures = 32;

    /// <summary>The edit of a chunk with one changed block.</summary>
    public static byte[] OneBlock { get; } = [1, 1, 0, 0, 0, 1, 0, 0, 0x1E, 0xF0, 1, 0];

    /// <summary>Adds edited chunks to each of the four regions at the pole.</summary>
    public static void AddEdits(WholeMesh mesh, int perRegion)
    {
        foreach (var (x, z, i) in from x in new[] { 1, -1 } from z in new[] { 1, -1 } from i in Enumerable.Range(0, perRegion) select (x, z, i))
            mesh.Database.Add(new ChunkEdits(new ChunkId(x * (10 + i % 70), ThinWorld.OldEditsY - i / 4900, z * (10 + i / 70 % 70)), 1, OneBlock));
        mesh.Matter.OldChunks += 4 * perRegion;
    }

    /// <summary>Adds item drops to one region until it holds so many.</summary>
    public static void FillRegion(WholeMesh mesh, int count)
    {
        var (x, z) = (mesh.Time.Chance(0.5) ? 1 : -1, mesh.Time.Chance(0.5) ? 1 : -1);
        var spawned = SpawnDrops.In(RegionId.At(ThinWorld.Beside(x, z), 0), mesh.Planet).ToList();
        spawned.ForEach(drop => Save(mesh, drop));
        for (var i = spawned.Count; i < count; i++)
            AddDrop(mesh, i, ThinWorld.Beside(x * (500 + i % 32), z * (500 + i / 32), mesh.Game?.Game));
    }

    /// <summary>Fills four parts of one region with item drops, as a world does that was saved while the region was divided.</summary>
    public static RegionId FillParts(WholeMesh mesh)
    {
        var whole = RegionId.At(ThinWorld.Beside(1, 1), 0);
        for (var i = 0; i < 4 * RegionEntities.CountMax - 100; i++)
            AddDrop(mesh, i, WorldPosition.FromMetres(400 + i % 2 * 1000 + i / 4 % 32, 8100, 400 + i / 2 % 2 * 1000 + i / 128));

        return whole;
    }

    /// <summary>
    /// Near the builders, pairs of storages on both sides of the border x = 0, with a conveyor in each direction. Some structures are saved in the region of
    /// the other side, as earlier releases did.
    /// </summary>
    public static void AddConveyors(WholeMesh mesh)
    {
        var (iron, id) = (new Inventory(), FirstStructure);
        iron[(int)Material.Iron] = 1000;
        for (var z = -72.0; id < FirstStructure + Structures; z -= 5)
        {
            Add("storage", -2.9, z, 0, new MachineState(0, 0, iron));
            Add("storage", 2.9, z, 0, new MachineState(0, 0, iron));
            Add("conveyor", 0.1, z + 0.4, 16384, new MachineState(0, (uint)mesh.Time.Pick(50), default));
            Add("conveyor", -0.1, z - 0.4, 49152, new MachineState(0, (uint)mesh.Time.Pick(50), default));
        }

        void Add(string name, double x, double z, ushort yaw, MachineState state)
        {
            var kind = GameContent.Standard.Structures.Single(kind => kind.Name == name);
            var time = kind.Machine is null ? 0 : mesh.Time.Date.ToUnixTimeSeconds() * Base.TicksPerSecond;
            var lump = new EntityRecord(
                BuildRules.Standing(kind, new BodyId(id++), ThinWorld.Beside(x, z, mesh.Game?.Game), yaw), kind.Item,
                1, new Structure(new PlayerId(5), state, time, time));
            Save(mesh, lump, mesh.Time.Chance(0.2) ? ThinWorld.Beside(-x, z, mesh.Game?.Game) : null);
            mesh.Matter.Give(lump);
        }
    }

    /// <summary>Whether <see cref="AddConveyors"/> made a body.</summary>
    public static bool IsStorage(ulong id) => id - FirstStructure < Structures;

    public static void Save(WholeMesh mesh, in EntityRecord lump, WorldPosition? cell = null) =>
        mesh.Database.SetEntity(RegionId.At(cell ?? lump.Body.Place, RegionId.LevelMax), lump.Body.Id.Value, lump.ToBytes());

    private static void AddDrop(WholeMesh mesh, int number, WorldPosition place)
    {
        var drop = EntityRecord.AtRest(new BodyId((ulong)number + 1), Material.Stone, 64, place);
        Save(mesh, drop with { Body = drop.Body with { IsAsleep = true } });
        mesh.Matter.Give(drop);
    }
}
