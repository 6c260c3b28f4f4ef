using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Client;

/// <summary>
/// The pieces and plants within about 180 m of a client's player, as batches for instanced drawing. Call <see cref="Update"/> in each
/// frame, and then <see cref="TryTake"/> until it returns false. Use it on the thread that steps the client.
/// </summary>
/// <param name="client">Its game has the kinds.</param>
public sealed class SceneryBatches(GameClient client)
{
    /// <summary>A block of pieces has 2³ chunks.</summary>
    private const int ChunkShift = 1;

    /// <summary>A block of plants has 12³ cubes.</summary>
    private const int BlockCubes = 12;

    private const double BlockMetres = BlockCubes * PlantSites.CubeMetres;

    /// <summary>The blocks in view are chosen anew when the player has moved this far.</summary>
    private const double StrayMetres = 8;

    private readonly Dictionary<Block, Shown> _blocks = [];
    private readonly Dictionary<ulong, SceneryBatch> _changes = [];
    private readonly Queue<Block> _due = [];
    private Scenery? _scenery;
    private uint _revision;
    private WorldPosition _centre;
    private ulong _lastKey;

    /// <summary>Whether all that the client knows of has been made into batches.</summary>
    public bool IsComplete => _due.Count == 0;

    /// <summary>Follows the edits and the player. Of the blocks that come into view it works out one, the nearest first.</summary>
    public void Update()
    {
        var scenery = client.Region.IsNone ? null : client.Scenery;
        if (scenery != _scenery)
        {
            foreach (var block in _blocks.Keys)
                Remove(block);
            _due.Clear();
            _centre = default;
            _scenery = scenery;
        }

        if (scenery is null)
            return;

        if (scenery.Field.Revision != _revision || client.Position.DistanceMetres(_centre) > StrayMetres)
            Look(scenery);
        if (_due.TryDequeue(out var next))
            Show(next, _blocks[next] = new Shown(), scenery);
    }

    /// <summary>Takes a batch that is new, has changed or is to be removed.</summary>
    public bool TryTake([NotNullWhen(true)] out SceneryBatch? batch)
    {
        using var keys = _changes.Keys.GetEnumerator();
        return _changes.Remove(keys.MoveNext() ? keys.Current : 0, out batch);
    }

    private static Placement PlacementOf(WorldPosition foot, Rotation rotation, WorldPosition origin) =>
        new(foot.RelativeTo(origin), new Quaternion(rotation.X, rotation.Y, rotation.Z, rotation.W));

    private void Look(Scenery scenery)
    {
        _revision = scenery.Field.Revision;
        _centre = client.Position;
        var wanted = PieceBlocks(scenery).Concat(PlantBlocks(scenery)).Where(block => block.Metres < ProtocolLimits.SceneryMetres + StrayMetres)
            .OrderBy(block => block.Metres).Select(block => block.Block).Distinct().ToList();
        foreach (var block in _blocks.Keys.Except(wanted).ToArray())
            Remove(block);

        _due.Clear();
        foreach (var block in wanted)
        {
            if (_blocks.TryGetValue(block, out var shown))
                Show(block, shown, scenery);
            else
                _due.Enqueue(block);
        }
    }

    private IEnumerable<(Block Block, double Metres)> PieceBlocks(Scenery scenery) =>
        from chunk in client.EditedChunks
        where scenery.Field.SceneryOf(chunk) is { HasPieces: true }
        let offset = _centre.RelativeTo(chunk.Origin)
        select (
            new Block(IsOfPlants: false, chunk.X >> ChunkShift, chunk.Y >> ChunkShift, chunk.Z >> ChunkShift),
            (double)Vector3.Distance(offset, Vector3.Clamp(offset, Vector3.Zero, new Vector3(ChunkId.EdgeMetres))));

    // Sites lie at the planet's radius, whatever the height of the ground and the player.
    private IEnumerable<(Block Block, double Metres)> PlantBlocks(Scenery scenery)
    {
        const int reach = (int)(ProtocolLimits.SceneryMetres / BlockMetres) + 1;
        const int edge = 2 * reach + 1;
        var radius = scenery.Field.Planet.RadiusMetres;
        var centre = DoubleVector.From(_centre).NormalizedOr(default) * radius;
        for (var i = 0; i < edge * edge * edge && scenery.Plants is not null; i++)
        {
            var block = new Block(
                IsOfPlants: true, Index(centre.X) + i % edge - reach, Index(centre.Y) + i / edge % edge - reach,
                Index(centre.Z) + i / edge / edge - reach);
            var middle = new DoubleVector(block.X + 0.5, block.Y + 0.5, block.Z + 0.5) * BlockMetres;
            if (Math.Abs(middle.Length - radius) < 0.87 * BlockMetres + PlantSites.CubeMetres)
                yield return (block, (middle.NormalizedOr(default) * radius - centre).Length);
        }

        static int Index(double metres) => (int)Math.Floor(metres / BlockMetres);
    }

    private void Show(Block block, Shown shown, Scenery scenery)
    {
        if (block.IsOfPlants)
            ShowPlants(block, shown, scenery.Plants!);
        else
            ShowPieces(block, shown, scenery);
    }

    private void ShowPieces(Block block, Shown shown, Scenery scenery)
    {
        var corner = new ChunkId(block.X << ChunkShift, block.Y << ChunkShift, block.Z << ChunkShift);
        ChunkScenery[] chunks =
            [.. Enumerable.Range(0, 8).Select(i => scenery.Field.SceneryOf(corner.Neighbour(i & 1, i >> 1 & 1, i >> 2))).OfType<ChunkScenery>()];
        if (chunks.SequenceEqual(shown.Chunks))
            return;

        shown.Chunks = chunks;
        Replace(
            shown,
            from piece in chunks.SelectMany(chunk => chunk.Pieces)
            group new SceneryInstance(piece.Id, PlacementOf(piece.Foot, piece.Rotation, corner.Origin), piece.Damage)
                by scenery.KindOf(piece) into kind
            select new SceneryBatch(0, kind.Key, null, corner.Origin, kind.ToArray()));
    }

    private void ShowPlants(Block block, Shown shown, PlantSites sites)
    {
        if (shown.Plants is null)
        {
            var (x, y, z) = (block.X * BlockCubes, block.Y * BlockCubes, block.Z * BlockCubes);
            sites.AddIn((x, y, z), (x + BlockCubes - 1, y + BlockCubes - 1, z + BlockCubes - 1), shown.Plants = []);
        }

        var standing = shown.Plants.FindAll(sites.Stands);
        if (standing.SequenceEqual(shown.Standing, ReferenceEqualityComparer.Instance))
            return;

        shown.Standing = standing;
        var origin = shown.Plants[0].Chunk.Origin;
        Replace(
            shown,
            from plant in standing
            group new SceneryInstance(plant.Id, PlacementOf(plant.Foot, plant.Rotation, origin), 0) by plant.Kind into kind
            select new SceneryBatch(0, null, kind.Key, origin, kind.ToArray()));
    }

    private void Replace(Shown shown, IEnumerable<SceneryBatch> batches)
    {
        var former = shown.Batches;
        shown.Batches = [];
        foreach (var batch in batches)
        {
            var old = former.Find(other => ReferenceEquals(other.Boxes, batch.Boxes));
            former.Remove(old!);
            shown.Batches.Add(batch with { Key = old?.Key ?? ++_lastKey });
            if (old is null || !old.Instances.Span.SequenceEqual(batch.Instances.Span))
                _changes[shown.Batches[^1].Key] = shown.Batches[^1];
        }

        foreach (var gone in former)
            _changes[gone.Key] = gone with { Instances = default };
    }

    private void Remove(Block block)
    {
        Replace(_blocks[block], []);
        _blocks.Remove(block);
    }

    private readonly record struct Block(bool IsOfPlants, int X, int Y, int Z);

    /// <summary>The batches of a block, and what they were made from.</summary>
    private sealed class Shown
    {
        public List<SceneryBatch> Batches { get; set; } = [];

        public ChunkScenery[] Chunks { get; set; } = [];

        public List<Plant>? Plants { get; set; }

        public List<Plant> Standing { get; set; } = [];
    }
}
