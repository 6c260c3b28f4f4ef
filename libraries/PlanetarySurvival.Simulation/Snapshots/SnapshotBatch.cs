using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// The snapshots of one tick. Building one reads the finished scene and its player, and changes only that client's view, so workers can
/// build them in any order. The tick then takes them in the order in which they were added.
/// </summary>
internal sealed class SnapshotBatch(TickContext context, Scene scene, IStreamFrames frames)
{
    /// <summary>Fewer snapshots take less time than waking the workers does.</summary>
    private const int SharedCountMin = 64;

    private const int CountPerJob = 8;

    private readonly List<Entry> _entries = new(64);
    private readonly List<SceneEncoder> _encoders = [new(scene)];
    private byte[] _bytes = [];
    private Action<int, int>? _work;
    private bool _isBuilt;

    public int Count => _entries.Count;

    public (Player Player, SnapshotShare Share) this[int index] => (_entries[index].Player, _entries[index].Share);

    public void Clear()
    {
        _entries.Clear();
        _isBuilt = false;
    }

    public void Add(Player player, in SnapshotShare share) => _entries.Add(new Entry(player, share));

    /// <summary>Builds all snapshots now, if they are enough to be worth it.</summary>
    public void BuildOn(ISnapshotWorkers workers)
    {
        if (workers.Threads < 2 || Count < SharedCountMin)
            return;

        while (_encoders.Count < workers.Threads)
            _encoders.Add(new SceneEncoder(scene));
        if (_bytes.Length < Count * ProtocolLimits.DatagramBytesMax)
            _bytes = new byte[2 * Count * ProtocolLimits.DatagramBytesMax];
        workers.Run((Count + CountPerJob - 1) / CountPerJob, _work ??= Work);
        _isBuilt = true;
    }

    /// <summary>
    /// Writes a snapshot and returns its length. If a worker has failed on it, that is thrown here, where the trail names the player.
    /// </summary>
    public int Take(int index, Span<byte> buffer)
    {
        var entry = _entries[index];
        if (!_isBuilt)
            return Build(entry, _encoders[0], buffer);

        entry.Failure?.Throw();
        BytesOf(index)[..entry.Length].CopyTo(buffer);
        return entry.Length;
    }

    private Span<byte> BytesOf(int index) => _bytes.AsSpan(index * ProtocolLimits.DatagramBytesMax, ProtocolLimits.DatagramBytesMax);

    private void Work(int thread, int job)
    {
        var entries = CollectionsMarshal.AsSpan(_entries);
        for (var index = job * CountPerJob; index < Math.Min((job + 1) * CountPerJob, entries.Length); index++)
        {
            try
            {
                entries[index].Length = Build(entries[index], _encoders[thread], BytesOf(index));
            }
            catch (Exception failure)
            {
                entries[index].Failure = ExceptionDispatchInfo.Capture(failure);
            }
        }
    }

    private int Build(in Entry entry, SceneEncoder encoder, Span<byte> buffer)
    {
        var (player, client, region) = (entry.Player, entry.Player.Client!, entry.Player.Region);
        var view = client.Feed.View ??= new ClientView();
        if (view.IsLookDue(scene, player.Id, client.Feed.IsInCrowd))
            view.Look(encoder, ViewerOf(player, client), entry.Share);

        var own = new Snapshot(
            context.Tick, region.Id, region.Epoch, player.Epoch, player.Inputs.Applied, player.SafeInput, player.Body, player.Inventory,
            player.Progress)
        {
            TeleportCount = (client.Extensions & ProtocolExtensions.Teleports) > 0 ? player.TeleportCount : null,
        };
        var length = view.Write(buffer, encoder, own, client.Seen, entry.Share);
        return length + frames.Write(player, view.Streams, buffer[length..]);
    }

    private static Viewer ViewerOf(Player player, Client client) => Viewer.Of(player.Id, player.Place, player.Yaw, player.Pose) with
    {
        KnowsGame = client.KnowsGame,
        IsInCrowd = client.Feed.IsInCrowd,
        HasFarTier = (client.Extensions & ProtocolExtensions.FarTier) > 0,
        HasStructureFeed = (client.Extensions & ProtocolExtensions.Structures) > 0,
    };

    private record struct Entry(Player Player, SnapshotShare Share)
    {
        public int Length { get; set; }

        public ExceptionDispatchInfo? Failure { get; set; }
    }
}
