namespace PlanetarySurvival.World.Edits;

/// <summary>The memory of edits: blocks that are lent and given back. It grows in segments and allocates nothing below what it once
/// held.</summary>
internal sealed class DeltaBlocks(int blocksMax)
{
    private const int SegmentShift = 6;
    private const int SegmentBlocks = 1 << SegmentShift;

    private DeltaBlock[]?[] _segments = new DeltaBlock[]?[(blocksMax + SegmentBlocks - 1) >> SegmentShift];
    private int[] _free = [];
    private int _freeCount;
    private int _everLent;

    /// <summary>The limit that callers check before they borrow; see <see cref="Voxels.VoxelField.TakesAllDeltas"/> for the exception.</summary>
    public int BlocksMax { get; } = blocksMax;

    /// <summary>How many can still be lent within the limit; negative beyond it.</summary>
    public int Left => BlocksMax - _everLent + _freeCount;

    public ref DeltaBlock this[int block] => ref _segments[block >> SegmentShift]![block & (SegmentBlocks - 1)];

    /// <summary>Lends a block of no changes. The caller has looked whether one is left.</summary>
    public int Lend()
    {
        var block = _freeCount > 0 ? _free[--_freeCount] : Extend();
        ref var lent = ref this[block];
        (lent.Changed, lent.BaseKnown) = (0, 0);
        return block;
    }

    public void GiveBack(int block) => _free[_freeCount++] = block;

    private int Extend()
    {
        var segment = _everLent >> SegmentShift;
        if (segment == _segments.Length)
            Array.Resize(ref _segments, 2 * segment);
        if (_segments[segment] is null)
        {
            _segments[segment] = new DeltaBlock[SegmentBlocks];

            // Room for every block there is, so that giving one back never allocates.
            Array.Resize(ref _free, (segment + 1) << SegmentShift);
        }

        return _everLent++;
    }
}
