using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

// What the owners hold, for tests to read and change.
internal sealed partial class Scenario
{
    /// <summary>The lump that is nearest to a place, whoever has it; 0 if there is none.</summary>
    public ulong LumpNear(WorldPosition place) => Nearest(place, lump => lump.Structure is null);

    /// <summary>The nearest structure, of one owner or of anybody; 0 if there is none.</summary>
    public ulong StructureNear(WorldPosition place, ulong owner = 0) =>
        Nearest(place, lump => lump.Structure is { } structure && (owner == 0 || structure.Owner.Value == owner));

    private ulong Nearest(WorldPosition place, Func<EntityRecord, bool> isMeant) =>
        AllLumps().Where(isMeant).OrderBy(lump => lump.Body.Place.DistanceMetres(place)).FirstOrDefault().Body.Id.Value;

    /// <summary>What owners that act have of each region.</summary>
    public IEnumerable<(Simulation World, OwnedRegion Region)> Acting() =>
        from node in Servers.Values
        where node.IsAlive
        from region in node.Simulation.Regions
        where region.IsAuthoritative && _mesh.Map.Regions.GetValueOrDefault(region.Id)?.Epoch == region.Epoch
        select (node.Simulation, region);

    public IEnumerable<EntityRecord> AllLumps() =>
        from owned in Acting()
        from row in Enumerable.Range(0, owned.Region.Entities.Count)
        select owned.Region.Entities[row];

    /// <summary>Lays a lump down, in whichever region.</summary>
    public void Lay(RegionId region, in EntityRecord lump)
    {
        var owned = Acting().Single(owned => owned.Region.Id == region).Region;
        Assert.Equal(BodyRefusal.None, owned.Entities.Add(lump));
        owned.Unsaved.Entities[lump.Body.Id] = owned.Log.Entity(lump);
    }

    /// <summary>Gives every lump that can move another velocity.</summary>
    public void Kick(Func<EntityRecord, System.Numerics.Vector3> velocity)
    {
        foreach (var (_, region) in Acting().ToArray())
        {
            foreach (var lump in Enumerable.Range(0, region.Entities.FreeCount).Select(row => region.Entities[row]).ToArray())
            {
                region.Entities.Remove(lump.Body.Id);
                region.Entities.Add(lump.Awake() with { Body = lump.Awake().Body with { Velocity = velocity(lump) } });
            }
        }
    }

    /// <summary>
    /// The total of each material in inventories, entities and terrain edits. It never changes
    /// unless somebody gathers.
    /// </summary>
    public long[] Material()
    {
        var carried = new MaterialAmounts();
        foreach (var lump in AllLumps())
            GameContent.Standard.AddMaterials(ref carried, lump.Items(GameContent.Standard).Inventory);
        foreach (var (_, region) in Acting())
        {
            foreach (var player in region.Players)
                GameContent.Standard.AddMaterials(ref carried, player.Inventory);
        }

        long[] sum = [.. carried];
        foreach (var (world, region) in Acting())
        {
            foreach (var chunk in world.Terrain.Of(region.Id))
                AddEdits(sum, chunk, world.Terrain.Field.DeltaOf(chunk)!);
            foreach (var row in Database.Chunks.Where(row => region.Paging.PagedOut.Contains(row.Chunk)))
            {
                var delta = new ChunkDelta();
                Assert.True(delta.TryDecode(row.Delta));
                AddEdits(sum, row.Chunk, delta);
            }
        }

        return sum;
    }

    private void AddEdits(long[] sum, ChunkId chunk, ChunkDelta delta)
    {
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            if (!delta.TryGet(i, out var density, out var material))
                continue;

            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            sum[material] += VoxelContent.Of(density);
            sum[(int)Planet.MaterialOfVoxel(x, y, z)] -= VoxelContent.Of(Planet.DensityOfVoxel(x, y, z));
        }
    }
}
