using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Google.Protobuf;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>
/// The mesh state as messages: everything, or what is new since a revision that somebody has. Each is made once and shared by all answers: nobody may
/// change it.
/// </summary>
internal sealed class MeshMapView
{
    /// <summary>Who knows none of the newest revisions is told everything. In a busy mesh they are two seconds, and a server asks ten times in one.</summary>
    public const int RevisionsKeptMax = 256;

    private readonly ConcurrentQueue<MeshState> _noted = new();
    private readonly Lock _lock = new();
    private readonly List<Step> _steps = [];
    private readonly Dictionary<ulong, Wire.MeshMap> _since = [];
    private MeshState _newest = MeshState.Empty;

    /// <summary>Takes in a state, so that it can be told later what is new since then. Waits for nobody.</summary>
    public void Note(MeshState state)
    {
        _noted.Enqueue(state);
        if (_noted.Count > RevisionsKeptMax)
            _noted.TryDequeue(out _);
    }

    /// <summary>What is new in this state, or in a newer one; null if whoever asks has it already.</summary>
    public Wire.MeshMap? IfNewer(MeshState state, ulong knownRevision, ulong knownMark)
    {
        lock (_lock)
        {
            while (_noted.TryDequeue(out var noted))
                Follow(noted);
            Follow(state);
            if (_newest.Revision <= knownRevision)
                return null;

            // The same number may be of another history: then the mark is another one.
            var known = _steps.FindLastIndex(step => step.Revision == knownRevision && step.Mark == knownMark);
            var since = known < 0 ? 0 : knownRevision;
            if (!_since.TryGetValue(since, out var map))
                _since.Add(since, map = known < 0 ? Everything() : Difference(since, _steps[(known + 1)..]));
            return map;
        }
    }

    private void Follow(MeshState state)
    {
        if (state.Revision <= _newest.Revision)
            return;

        var mark = _steps.Count == 0 ? 0 : _steps[^1].Mark;
        var servers = Changes(_newest.Servers, state.Servers, Entry, ref mark);
        var regions = Changes(_newest.Regions, state.Regions, Entry, ref mark);
        _steps.Add(new Step(state.Revision, mark, servers, regions));
        if (_steps.Count > RevisionsKeptMax)
            _steps.RemoveAt(0);

        _newest = state;
        _since.Clear();
    }

    // Walks over all entries, which are the same objects where nothing was changed: a millisecond for 20,000 regions, once for each revision.
    private static List<TKey> Changes<TKey, TValue>(
        ImmutableSortedDictionary<TKey, TValue> before, ImmutableSortedDictionary<TKey, TValue> after, Func<TValue, IMessage> entry, ref ulong mark)
        where TKey : notnull where TValue : class
    {
        var changes = new List<TKey>();
        if (ReferenceEquals(before, after))
            return changes;

        using var old = before.GetEnumerator();
        using var now = after.GetEnumerator();
        var (hasOld, hasNow) = (old.MoveNext(), now.MoveNext());
        while (hasOld || hasNow)
        {
            var order = !hasOld ? 1 : !hasNow ? -1 : after.KeyComparer.Compare(old.Current.Key, now.Current.Key);
            if (order != 0 || !ReferenceEquals(old.Current.Value, now.Current.Value))
            {
                // A sum does not depend on the way: coordinators that know different revisions come to the same mark.
                var difference = (order >= 0 ? Mark(entry(now.Current.Value)) : 0) - (order <= 0 ? Mark(entry(old.Current.Value)) : 0);
                mark += difference;
                if (difference != 0)
                    changes.Add(order <= 0 ? old.Current.Key : now.Current.Key);
            }

            if (order <= 0)
                hasOld = old.MoveNext();
            if (order >= 0)
                hasNow = now.MoveNext();
        }

        return changes;
    }

    private static ulong Mark(IMessage entry) => BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(entry.ToByteArray()));

    private Wire.MeshMap Everything()
    {
        var map = new Wire.MeshMap { Revision = _newest.Revision, Mark = _steps[^1].Mark };
        map.Servers.AddRange(_newest.Servers.Values.Select(Entry));
        map.Regions.AddRange(_newest.Regions.Values.Select(Entry));
        return map;
    }

    private Wire.MeshMap Difference(ulong since, List<Step> steps)
    {
        var map = new Wire.MeshMap { Revision = _newest.Revision, Mark = steps[^1].Mark, Since = since };
        foreach (var name in steps.SelectMany(step => step.Servers).Distinct())
        {
            if (_newest.Servers.TryGetValue(name, out var server))
                map.Servers.Add(Entry(server));
            else
                map.ServersGone.Add(name);
        }

        foreach (var id in steps.SelectMany(step => step.Regions).Distinct())
        {
            if (_newest.Regions.TryGetValue(id, out var region))
                map.Regions.Add(Entry(region));
            else
                map.RegionsGone.Add(id.Packed);
        }

        return map;
    }

    public static Wire.ReplicaChange Entry(ReplicaChange change) => new()
    {
        Region = change.Region.Packed,
        Epoch = change.Epoch,
        Id = change.Id,
        Next = change.Next?.Server ?? "",
        NextIncarnation = change.Next is { } next ? Bytes(next.Incarnation) : ByteString.Empty,
    };

    private static Wire.ServerEntry Entry(ServerRecord server) => new()
    {
        Name = server.Name,
        Incarnation = Bytes(server.Incarnation),
        State = server.State switch
        {
            ServerState.Ready => Wire.ServerState.Ready,
            ServerState.Draining => Wire.ServerState.Draining,
            ServerState.Suspect => Wire.ServerState.Suspect,
            ServerState.Dead => Wire.ServerState.Dead,
            _ => Wire.ServerState.Unknown,
        },
        Addresses = new Wire.ServerAddresses
        {
            GameHost = server.Addresses.GameHost,
            GamePort = server.Addresses.GamePort,
            Grpc = server.Addresses.Grpc,
            Http = server.Addresses.Http,
        },
    };

    private static Wire.RegionEntry Entry(RegionRecord region) => new()
    {
        Region = region.Id.Packed,
        Epoch = region.Epoch,
        Owner = region.Owner.Server,
        OwnerIncarnation = Bytes(region.Owner.Incarnation),
        Backup = region.Backup?.Server ?? "",
        BackupIncarnation = region.Backup is { } backup ? Bytes(backup.Incarnation) : ByteString.Empty,
        BackupSynced = region.BackupSynced,
        Open = region.Open,
        Moving = region.Intent is RegionIntent.Move or RegionIntent.Retire,
        Dividing = region.Intent == RegionIntent.Split,
        Uniting = region.Intent == RegionIntent.Merge,
        Cold = region.Cold,
    };

    private static ByteString Bytes(IncarnationId incarnation) => ByteString.CopyFrom(incarnation.Value.ToByteArray());

    /// <summary>What others can see changing from one revision to the next that was noted.</summary>
    private sealed record Step(ulong Revision, ulong Mark, List<string> Servers, List<RegionId> Regions);
}
