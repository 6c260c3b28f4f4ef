using System.Runtime.CompilerServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Evaluates scattered voxels with vectors, layer by layer. It uses the operations of <see cref="TerrainPoint"/> in their order, so it
/// gives the same bits. Scratch of one thread; a result is valid until the next call.
/// </summary>
/// <typeparam name="T">One lane or four. Few voxels share a cell of the finer layers, so wider vectors would stay empty.</typeparam>
internal sealed class TerrainBatch<T>
    where T : struct, ILanes<T>
{
    private readonly float[] _sheets = new float[(int)Sheet.Count * VoxelList.PaddedCapacity];
    private readonly byte[] _results = new byte[VoxelList.PaddedCapacity];
    private readonly VoxelList _hollow = new();

    private enum Sheet
    {
        Full, Terms, MiddleHeight, PerMiddle, Knolls, Bumps, Pebbles, Continents, Provinces, Hills, Mountains, Ranges, Crags, Bluffs,
        Ground, Height, Mottle, Soil, Hindrance, HollowGround, HollowHeight, HollowHindrance, First, Second, Third, Fourth, Count,
    }

    /// <summary>The densities of <see cref="Planet.DensityOfVoxel"/> as bytes, or those before caves are cut out.</summary>
    public ReadOnlySpan<byte> Densities(TerrainRecipe recipe, VoxelList voxels, bool hasCaves)
    {
        if (Ground(recipe, voxels) && hasCaves)
        {
            FindHollow(recipe, voxels);
            Carve(recipe);
        }

        for (var i = 0; i < voxels.Count; i += T.Count)
            T.StoreBytes(TerrainText.Units(Load(Sheet.Ground, i)), ref _results[0], i);
        return _results.AsSpan(0, voxels.Count);
    }

    /// <summary>For voxels of rock, the materials of <see cref="Planet.MaterialOfVoxel"/>.</summary>
    public ReadOnlySpan<byte> Materials(TerrainRecipe recipe, VoxelList voxels)
    {
        Ground(recipe, voxels);
        Layer(recipe.Veins, voxels, Sheet.First);
        Layer(recipe.Lodes, voxels, Sheet.Second);
        Layer(recipe.Places, voxels, Sheet.Third);
        for (var i = 0; i < voxels.Count; i += T.Count)
        {
            var ground = Load(Sheet.Ground, i);
            var ore = TerrainText.Ores(ground, Load(Sheet.First, i), Load(Sheet.Second, i), Load(Sheet.Third, i));
            var material = TerrainText.Shallow(
                ground, Load(Sheet.Soil, i), Load(Sheet.Height, i), Load(Sheet.Mottle, i), T.Of(recipe.SnowMetres), ore);
            T.StoreBytes(material, ref _results[0], i);
        }

        return _results.AsSpan(0, voxels.Count);
    }

    // Returns whether any voxel is in rough land. Gentle land has no caves.
    private bool Ground(TerrainRecipe recipe, VoxelList voxels)
    {
        var isRough = Locate(recipe, voxels);
        Layer(recipe.Knolls, voxels, Sheet.Knolls);
        Layer(recipe.Bumps, voxels, Sheet.Bumps);
        Layer(recipe.Pebbles, voxels, Sheet.Pebbles);
        if (isRough)
        {
            Layer(recipe.Continents, voxels, Sheet.Continents);
            Layer(recipe.Provinces, voxels, Sheet.Provinces);
            Layer(recipe.Hills, voxels, Sheet.Hills);
            Layer(recipe.Mountains, voxels, Sheet.Mountains);
            Layer(recipe.Ranges, voxels, Sheet.Ranges);
            Layer(recipe.Crags, voxels, Sheet.Crags);
            Layer(recipe.Bluffs, voxels, Sheet.Bluffs);
        }

        for (var i = 0; i < voxels.Count; i += T.Count)
        {
            var pebbles = Load(Sheet.Pebbles, i);
            var gentle = Load(Sheet.Knolls, i) + Load(Sheet.Bumps, i) + pebbles;
            var mottle = TerrainText.Mottle(gentle, pebbles);
            var full = Load(Sheet.Full, i);
            var height = gentle;
            var bare = T.Of(0);
            if (isRough)
            {
                var lands = Load(Sheet.Continents, i) + Load(Sheet.Provinces, i) + Load(Sheet.Hills, i);
                var mountains = Load(Sheet.Mountains, i);
                var mountainous = TerrainText.Mountainous(mountains);
                var bluffs = Load(Sheet.Bluffs, i);
                var rough = TerrainText.Rough(
                    lands, T.Of(recipe.MountainMetres), mountains, mountainous,
                    Load(Sheet.Ranges, i), Load(Sheet.Crags, i), bluffs, pebbles);
                bare = TerrainText.BareMetres(mountains, mountainous, bluffs);
                height = gentle + full * rough;
            }

            var outward = TerrainText.Outward(Load(Sheet.Terms, i), Load(Sheet.PerMiddle, i));
            Store(height - Load(Sheet.MiddleHeight, i) - outward, Sheet.Ground, i);
            Store(height, Sheet.Height, i);
            Store(mottle, Sheet.Mottle, i);
            Store(TerrainText.SoilMetres(bare, full, mottle), Sheet.Soil, i);
        }

        return isRough;
    }

    // The part that needs doubles. Returns whether any voxel is in rough land.
    private bool Locate(TerrainRecipe recipe, VoxelList voxels)
    {
        var isRough = false;
        for (var i = 0; i < voxels.Count; i++)
        {
            var (x, y, z) = VoxelList.Unpack(voxels.Packed[i]);
            x += voxels.Origin.X;
            y += voxels.Origin.Y;
            z += voxels.Origin.Z;
            var frame = new ChunkFrame(recipe, x, y, z);
            var full = recipe.FullAt(x, z);
            At(Sheet.Full, i) = full;
            At(Sheet.Terms, i) = frame.TermX(x & 31) + (frame.TermY(y & 31) + frame.TermZ(z & 31));
            At(Sheet.MiddleHeight, i) = frame.Height;
            At(Sheet.PerMiddle, i) = frame.PerMiddleMetres;
            isRough |= full > 0;
        }

        return isRough;
    }

    // Lists the voxels that a cave may reach, with their index as the tag.
    private void FindHollow(TerrainRecipe recipe, VoxelList voxels)
    {
        Layer(recipe.Hollows, voxels, Sheet.First);
        for (var i = 0; i < voxels.Count; i += T.Count)
        {
            var steep = TerrainText.SteepMetres(Load(Sheet.Mountains, i), T.Abs(Load(Sheet.Bluffs, i)));
            Store(TerrainText.Hindrance(Load(Sheet.First, i), steep, Load(Sheet.Ground, i), Load(Sheet.Full, i)), Sheet.Hindrance, i);
        }

        _hollow.Begin(voxels.Origin);
        for (var i = 0; i < voxels.Count; i++)
        {
            var ground = At(Sheet.Ground, i);
            if (ground is <= -TerrainPoint.SaturatedMetres or > TerrainRecipe.CaveDepthMetresMax
                || At(Sheet.Hindrance, i) > TerrainGenerator.HindranceMetresMax)
                continue;

            At(Sheet.HollowGround, _hollow.Count) = ground;
            At(Sheet.HollowHeight, _hollow.Count) = At(Sheet.Height, i);
            At(Sheet.HollowHindrance, _hollow.Count) = At(Sheet.Hindrance, i);
            var (x, y, z) = VoxelList.Unpack(voxels.Packed[i]);
            _hollow.Add(x, y, z, tag: i);
        }
    }

    private void Carve(TerrainRecipe recipe)
    {
        Layer(recipe.Tunnels, _hollow, Sheet.First);
        Layer(recipe.Windings, _hollow, Sheet.Second);
        Layer(recipe.Caverns, _hollow, Sheet.Third);
        Layer(recipe.Walls, _hollow, Sheet.Fourth);
        for (var i = 0; i < _hollow.Count; i += T.Count)
        {
            var ground = Load(Sheet.HollowGround, i);
            var overStorey = TerrainText.OverStorey(Load(Sheet.Second, i), Load(Sheet.HollowHeight, i) - ground);
            var cave = TerrainText.Cave(
                Load(Sheet.First, i), overStorey, Load(Sheet.Third, i), Load(Sheet.Fourth, i), ground, Load(Sheet.HollowHindrance, i));
            Store(TerrainText.Min(ground, cave), Sheet.HollowGround, i);
        }

        for (var i = 0; i < _hollow.Count; i++)
            At(Sheet.Ground, _hollow.Tags[i]) = At(Sheet.HollowGround, i);
    }

    private void Layer(NoiseLayer layer, VoxelList voxels, Sheet sheet) => layer.At<T>(voxels, ref At(sheet, 0));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private T Load(Sheet sheet, int index) => T.Load(ref At(sheet, index), 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Store(T value, Sheet sheet, int index) => T.Store(value, ref At(sheet, index), 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref float At(Sheet sheet, int index) => ref _sheets[(int)sheet * VoxelList.PaddedCapacity + index];
}
