namespace PlanetarySurvival.World.Terrain;

/// <summary>The voxels of a list, for an <see cref="Interpreter"/>.</summary>
internal readonly struct ScatteredVoxels(VoxelList list) : IVoxels
{
    public int Count => list.Count;

    public void Fill<T>(Tape tape, in Instruction leaf, ref float values)
        where T : struct, ILanes<T>
    {
        switch (leaf.Operation)
        {
            case Operation.Noise:
                tape.Noises[leaf.Item].At<T>(list, ref values);
                break;
            case Operation.X:
                Move<T>(list.X, list.Origin.X, ref values);
                break;
            case Operation.Y:
                Move<T>(list.Y, list.Origin.Y, ref values);
                break;
            case Operation.Z:
                Move<T>(list.Z, list.Origin.Z, ref values);
                break;
            case Operation.AwayFromPoles:
                var ramp = tape.Ramps[leaf.Item];
                for (var i = 0; i < list.Count; i++)
                    Lanes1.Store(new(ramp.At(list.Origin.X + (double)list.X[i], list.Origin.Z + (double)list.Z[i])), ref values, i);
                break;

            // Middle always comes just before Outward, and both need the same frames.
            case Operation.Middle:
                Locate(tape.RadiusMetres, ref values);
                break;
            default:
                for (var i = 0; i < list.Count; i += T.Count)
                    T.Store(ChunkFrame.Outward(T.Load(ref list.Terms[0], i), T.Load(ref list.PerMiddleMetres[0], i)), ref values, i);
                break;
        }
    }

    private void Move<T>(float[] coordinates, int origin, ref float values)
        where T : struct, ILanes<T>
    {
        for (var i = 0; i < list.Count; i += T.Count)
            T.Store(T.Load(ref coordinates[0], i) + T.Of(origin), ref values, i);
    }

    private void Locate(int radiusMetres, ref float heights)
    {
        var (frame, chunk) = (default(ChunkFrame), (int.MinValue, 0, 0));
        for (var i = 0; i < list.Count; i++)
        {
            var (x, y, z) = VoxelList.Unpack(list.Packed[i]);
            x += list.Origin.X;
            y += list.Origin.Y;
            z += list.Origin.Z;
            if (chunk != (x >> 5, y >> 5, z >> 5))
                (frame, chunk) = (new ChunkFrame(radiusMetres, x, y, z), (x >> 5, y >> 5, z >> 5));
            Lanes1.Store(new(frame.Height), ref heights, i);
            list.Terms[i] = frame.TermsOf(x, y, z);
            list.PerMiddleMetres[i] = frame.PerMiddleMetres;
        }
    }
}
