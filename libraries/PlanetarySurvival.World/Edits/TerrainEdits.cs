using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Edits;

/// <summary>
/// Digging and filling. At full strength the brush is subtracted from or added to the terrain as in CSG (the minimum or maximum of two signed distances). Less
/// strength or a harder material moves each voxel only part of the way. Digging never raises a density, and filling never lowers one.
/// </summary>
/// <remarks>
/// <para><em>Conservation.</em> For each material, the sum of the voxel contents (<see cref="VoxelContent"/>) and the gained or carried amounts is constant. A
/// dig yields what it removes, and a fill consumes what it adds. A voxel has one material: if a fill adds to a voxel of another material, the whole voxel
/// becomes the new material and its old content goes to the player, so no material is converted into a more valuable one. An emptied voxel reverts to its
/// generated material, so that restored terrain leaves no edit.</para>
/// <para><em>Order.</em> Chunks are processed in ascending order and voxels by ascending index. When the material runs out, the last voxel gets the remainder
/// and later voxels stay unchanged.</para>
/// <para><em>Parts.</em> Each voxel is edited independently. If two region owners each edit their own part, the result and the summed amounts equal those of
/// one edit of the whole, unless a fill runs out of material.</para>
/// </remarks>
internal static class TerrainEdits
{
    /// <summary>The maximum number of bodies that one fill can keep clear.</summary>
    public const int SparedMax = 16;

    /// <summary>Removes terrain inside a brush.</summary>
    /// <param name="field">The terrain to edit.</param>
    /// <param name="brush">The shape of the edit.</param>
    /// <param name="strength">0 has no effect; 255 removes stone and softer materials in one dig (<see cref="ItemKind.Hardness"/>).</param>
    /// <param name="gained">Increased by the materials removed.</param>
    /// <param name="changed">Receives the changed chunks; room for <see cref="TerrainBrush.ChunksMax"/> is always enough.</param>
    /// <param name="part">Restricts the edit to this region; by default it is unrestricted.</param>
    /// <param name="changes">Receives the encoded changes for replication.</param>
    /// <param name="content">Has the materials' hardness; by default the standard content.</param>
    public static EditOutcome Dig(
        VoxelField field,
        in TerrainBrush brush,
        byte strength,
        ref MaterialAmounts gained,
        Span<ChunkId> changed = default,
        RegionId part = default,
        TerrainChanges? changes = null,
        GameContent? content = null) =>
        Apply(new TerrainStroke(field, brush, strength, default, digs: true, ref gained, [], changes, content), brush, changed, part);

    /// <summary>Adds terrain inside a brush.</summary>
    /// <param name="field">The terrain to edit.</param>
    /// <param name="brush">The shape of the edit.</param>
    /// <param name="material">The material to fill with.</param>
    /// <param name="strength">The maximum density steps by which each voxel rises; 0 has no effect, 255 fills completely.</param>
    /// <param name="carried">The available materials; reduced by what is added, and increased by other materials that it replaces.</param>
    /// <param name="changed">Receives the changed chunks; room for <see cref="TerrainBrush.ChunksMax"/> is always enough.</param>
    /// <param name="spared">The shapes of bodies to keep clear of terrain, at most <see cref="SparedMax"/>.</param>
    /// <param name="part">Restricts the edit to this region; by default it is unrestricted.</param>
    /// <param name="changes">Receives the encoded changes for replication.</param>
    public static EditOutcome Fill(
        VoxelField field,
        in TerrainBrush brush,
        Material material,
        byte strength,
        ref MaterialAmounts carried,
        Span<ChunkId> changed = default,
        ReadOnlySpan<TerrainBrush> spared = default,
        RegionId part = default,
        TerrainChanges? changes = null)
    {
        if ((int)material >= MaterialAmounts.MaterialsMax)
            return new EditOutcome(EditRefusal.Impossible, 0, 0);
        if (spared.Length > SparedMax)
            return new EditOutcome(EditRefusal.TooManySpared, 0, 0);

        var near = Near(brush, spared, stackalloc BrushDistance[SparedMax]);
        return Apply(new TerrainStroke(field, brush, strength, material, digs: false, ref carried, near, changes), brush, changed, part);
    }

    /// <summary>
    /// Whether <see cref="Dig"/> would yield any material. One that yields none may still change densities near the brush. This call changes nothing.
    /// </summary>
    public static bool WouldDig(
        VoxelField field, in TerrainBrush brush, byte strength, RegionId part = default, GameContent? content = null)
    {
        var gained = default(MaterialAmounts);
        return WouldMoveMaterial(
            new TerrainStroke(field, brush, strength, default, digs: true, ref gained, [], null, content), brush, part);
    }

    /// <summary>
    /// Whether <see cref="Fill"/> would use any of the carried units. One that uses none may still change densities near the brush. This call changes nothing.
    /// </summary>
    public static bool WouldFill(
        VoxelField field, in TerrainBrush brush, Material material, byte strength, long units, ReadOnlySpan<TerrainBrush> spared = default,
        RegionId part = default)
    {
        if ((int)material >= MaterialAmounts.MaterialsMax || spared.Length > SparedMax)
            return false;

        var carried = default(MaterialAmounts);
        carried[(int)material] = units;
        var near = Near(brush, spared, stackalloc BrushDistance[SparedMax]);
        return WouldMoveMaterial(new TerrainStroke(field, brush, strength, material, digs: false, ref carried, near, null), brush, part);
    }

    // Those far away limit nothing.
    private static Span<BrushDistance> Near(scoped in TerrainBrush brush, scoped ReadOnlySpan<TerrainBrush> spared, Span<BrushDistance> near)
    {
        var count = 0;
        foreach (ref readonly var body in spared)
        {
            if (brush.WouldCover(body.From, body.To, body.RadiusUnits + TerrainBrush.MarginUnits))
                near[count++] = new BrushDistance(body);
        }

        return near[..count];
    }

    private static bool WouldMoveMaterial(TerrainStroke stroke, in TerrainBrush brush, RegionId part)
    {
        if (brush.RadiusUnits == 0)
            return false;

        Span<ChunkId> chunks = stackalloc ChunkId[TerrainBrush.ChunksMax];
        foreach (var chunk in chunks[..brush.ListChunks(chunks)])
        {
            if ((part.IsNone || chunk.Region(part.Level) == part) && stroke.WouldMoveMaterialIn(chunk))
                return true;
        }

        return false;
    }

    private static EditOutcome Apply(TerrainStroke stroke, in TerrainBrush brush, Span<ChunkId> changed, RegionId part)
    {
        if (brush.RadiusUnits == 0)
            return new EditOutcome(EditRefusal.Impossible, 0, 0);

        Span<ChunkId> chunks = stackalloc ChunkId[TerrainBrush.ChunksMax];
        chunks = chunks[..brush.ListChunks(chunks)];

        // An edit is made whole or not at all, so there has to be room for all that it may change.
        if (!stroke.HasRoom(chunks))
            return new EditOutcome(EditRefusal.Full, 0, 0);

        var (voxels, changedChunks) = (0, 0);
        foreach (var chunk in chunks)
        {
            if (!part.IsNone && chunk.Region(part.Level) != part)
                continue;

            var changedVoxels = stroke.ApplyTo(chunk);
            if (changedVoxels == 0)
                continue;

            if (changedChunks < changed.Length)
                changed[changedChunks] = chunk;
            changedChunks++;
            voxels += changedVoxels;
        }

        return new EditOutcome(EditRefusal.None, voxels, changedChunks);
    }
}
