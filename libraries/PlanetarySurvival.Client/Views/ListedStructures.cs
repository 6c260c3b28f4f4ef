using System.Runtime.InteropServices;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client.Views;

/// <summary>The structures that servers have sent in <see cref="StructureUpdates"/>. They outlast a change of server.</summary>
internal sealed class ListedStructures(KnownComponents components)
{
    private readonly Dictionary<BodyId, ListedStructure> _all = [];
    private readonly Dictionary<StructureCell, StructureDigest> _digests = [];
    private readonly List<(StructureCell Cell, StructureDigest Digest)> _cells = [];
    private byte[]? _message;

    /// <summary>Counts the lists for servers. Its low bits are sent.</summary>
    private uint _list;

    public Dictionary<BodyId, ListedStructure>.ValueCollection All => _all.Values;

    /// <summary>The structures that came, went or changed their state. The reader clears it.</summary>
    public List<BodyId> Changed { get; } = [];

    /// <summary>Rises when a structure comes or goes.</summary>
    public uint Version { get; private set; }

    public bool Contains(BodyId id) => _all.ContainsKey(id);

    public BodyState? Find(BodyId id) => _all.TryGetValue(id, out var listed) ? listed.Body : null;

    /// <summary>Returns a <see cref="StructuresHeld"/>, valid until the next call. It forgets the cells that do not fit.</summary>
    public ReadOnlySpan<byte> Tell(WorldPosition place)
    {
        _digests.Clear();
        foreach (var listed in _all.Values)
            CollectionsMarshal.GetValueRefOrAddDefault(_digests, listed.Cell, out _) += listed.Digest;

        _cells.Clear();
        foreach (var (cell, digest) in _digests)
            _cells.Add((cell, digest));
        if (_cells.Count > StructuresHeld.CellsMax)
            KeepNearestCells(GridPlace.Of(place));

        _message ??= new byte[StructuresHeld.SizeMax];
        return _message.AsSpan(0, StructuresHeld.Write(_message, (ushort)++_list, CollectionsMarshal.AsSpan(_cells)));
    }

    /// <summary>Takes the entries of a message, unless they build on an earlier list.</summary>
    public void Take(ushort number, ReadOnlySpan<byte> entries)
    {
        var reader = new WireReader(entries);
        (ulong Id, uint Hash) state = default;
        while (number == (ushort)_list && reader.Remaining > 0)
        {
            var rest = entries[^reader.Remaining..];
            var entry = StructureEntry.Read(ref reader);
            var hash = StructureDigest.Hash(rest[..^reader.Remaining]);
            switch (entry.Change)
            {
                case StructureChange.Placed:
                    Place(entry, new StructureDigest(hash, state.Id == entry.Traits.Id ? state.Hash : 0));
                    break;
                case StructureChange.State:
                    state = (entry.State.Id, hash);
                    TakeState(entry.State, hash);
                    break;
                case StructureChange.Gone:
                    Remove(new BodyId(entry.Traits.Id));
                    break;
                default:
                    RemoveIn(entry.Cell, keepsRecent: entry.Change == StructureChange.CellComplete);
                    break;
            }
        }
    }

    public void Clear()
    {
        foreach (var id in _all.Keys)
            Remove(id);
    }

    private void KeepNearestCells(GridPlace place)
    {
        _cells.Sort((one, other) => one.Cell.SquareStepsTo(place).CompareTo(other.Cell.SquareStepsTo(place)));
        for (var last = _cells.Count - 1; last >= StructuresHeld.CellsMax; last--)
        {
            RemoveIn(_cells[last].Cell, keepsRecent: false);
            _cells.RemoveAt(last);
        }
    }

    private void Place(in StructureEntry entry, StructureDigest digest)
    {
        var body = BodyState.Of(entry.Traits, tick: 0, new EntityFrame(entry.Place, entry.Turn, IsGhost: false, default));
        _all[body.Id] = new ListedStructure(body, StructureCell.Of(entry.Place), digest, _list);
        Changed.Add(body.Id);
        Version++;
    }

    private void TakeState(in ComponentUpdate state, uint hash)
    {
        var id = new BodyId(state.Id);
        components.TakeStructure(state);
        if (!_all.TryGetValue(id, out var listed))
            return;

        _all[id] = listed with { Digest = listed.Digest with { States = hash } };
        Changed.Add(id);
    }

    private void RemoveIn(StructureCell cell, bool keepsRecent)
    {
        foreach (var (id, listed) in _all)
        {
            if (listed.Cell == cell && !(keepsRecent && listed.List == _list))
                Remove(id);
        }
    }

    private void Remove(BodyId id)
    {
        if (!_all.Remove(id))
            return;

        Changed.Add(id);
        Version++;
    }
}

/// <param name="Body">The structure.</param>
/// <param name="Cell">Where it stands.</param>
/// <param name="Digest">Of its last entries.</param>
/// <param name="List">The client's last list before it was placed.</param>
internal readonly record struct ListedStructure(BodyState Body, StructureCell Cell, StructureDigest Digest, uint List);
