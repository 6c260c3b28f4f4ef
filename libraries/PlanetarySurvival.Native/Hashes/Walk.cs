using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Native.Hashes;

/// <summary>Two players who follow a script of random inputs, one from the pole and one from the hills.</summary>
internal static class Walk
{
    private const int TicksPerLook = 30;
    private const int NearMetres = 10;

    /// <summary>The hash of all their states, tick by tick.</summary>
    public static string Hash(int ticks)
    {
        var hash = new Digest();
        var planet = new Planet(20261123, 8000);
        var hills = planet.Surface(WorldPosition.FromMetres(3000, -4000, 5000));
        AddTo(hash, new VoxelField(planet), solids: null, ticks, planet.SpawnPlace(new PlayerId(1)), hills);
        return hash.ToString();
    }

    public static void AddTo(Digest hash, VoxelField field, SolidStructures? solids, int ticks, params WorldPosition[] starts)
    {
        var demand = new ChunkDemand(field);
        var walkers = Array.ConvertAll(starts, start => new Walker(start));
        var script = 0x5EEDUL;
        for (var tick = 0; tick < ticks; tick++)
        {
            // A linear congruential generator, held for a third of a second each.
            if (tick % 30 == 0)
                script = script * 6364136223846793005 + 1442695040888963407;
            var input = new PlayerInput(
                (sbyte)(script >> 56), (sbyte)(script >> 48), (ushort)(script >> 32), (short)(script >> 24), (PlayerButtons)((script >> 40) & 15));
            if (tick % TicksPerLook == 0)
                Look(demand, field.Planet, walkers);
            foreach (var walker in walkers)
            {
                walker.Step(field, solids, input);
                hash.Add(walker.Region);
                hash.Add(walker.Body.Position);
                hash.Add(walker.Body.Velocity);
                hash.Add(walker.Body.Flags);
                for (var material = 0; material < Inventory.MaterialCount; material++)
                    hash.Add(walker.Inventory[material]);
            }
        }
    }

    private static void Look(ChunkDemand demand, Planet planet, Walker[] walkers)
    {
        demand.Begin();
        foreach (var walker in walkers)
            demand.Add(WorldPosition.From(walker.Region.Origin, walker.Body.Position), walker.Body.Velocity, NearMetres);
        demand.Arrange();

        while (demand.TryTake(out var chunk))
            demand.Install(ChunkVoxels.Generate(planet, chunk));
    }

    private sealed class Walker(WorldPosition place)
    {
        public PlayerBody Body = new(place.RelativeTo(RegionId.At(place).Origin), default, BodyFlags.None, 0);
        public Inventory Inventory;
        public Progress Progress;
        public RegionId Region = RegionId.At(place);

        public void Step(VoxelField field, SolidStructures? solids, in PlayerInput input)
        {
            PlayerStep.Apply(ref Body, ref Inventory, ref Progress, input, field, Region.Origin, solids);
            var region = RegionId.At(WorldPosition.From(Region.Origin, Body.Position));
            if (region == Region)
                return;

            Body.Position = WorldPosition.Rebase(Body.Position, Region.Origin, region.Origin);
            Region = region;
        }
    }
}
