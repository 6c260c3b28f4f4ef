using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>The far tier of one connection's snapshots: which player has each number, and what the last snapshot said.</summary>
internal sealed class SeenFarTier
{
    private readonly Dictionary<int, (PlayerId Player, uint Tick)> _numbers = [];
    private readonly List<FarEntry> _entries = [];
    private readonly List<AvatarState> _moved = [];
    private readonly List<PlayerId> _gone = [];

    /// <summary>The players that the last snapshot told of, as they were in its tick.</summary>
    public ReadOnlySpan<AvatarState> Moved => CollectionsMarshal.AsSpan(_moved);

    /// <summary>The players that the last snapshot took out of the far tier.</summary>
    public ReadOnlySpan<PlayerId> Gone => CollectionsMarshal.AsSpan(_gone);

    /// <summary>Reads the entries that follow a snapshot's slots. They count only once <see cref="Take"/> is called.</summary>
    public void Read(ref SnapshotReader reader)
    {
        _entries.Clear();
        while (reader.TryNextFar(out var entry))
            _entries.Add(entry);
    }

    public void Take(in Snapshot own)
    {
        _moved.Clear();
        _gone.Clear();
        var near = GridPlace.Of(WorldPosition.From(own.Region.Origin, own.Body.Position));
        foreach (var entry in _entries)
        {
            ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_numbers, entry.Number, out _);
            if (own.Tick <= known.Tick)
                continue;

            if (entry.Change == FarChange.Vanishes && !known.Player.IsNone)
                _gone.Add(known.Player);
            known = (entry.Change == FarChange.Moves ? known.Player : new PlayerId(entry.Player), own.Tick);
            if (!known.Player.IsNone)
                _moved.Add(AvatarState.Of(EntityTraits.Avatar(known.Player), own.Tick, CoarseCode.Unpack(entry.Code, near)));
        }
    }
}
