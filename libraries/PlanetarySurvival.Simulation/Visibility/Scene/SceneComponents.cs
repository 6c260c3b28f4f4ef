using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>The visible components of the entities in a <see cref="Scene"/>, by row. Each change gets a version that no row has had before.</summary>
internal sealed class SceneComponents
{
    /// <summary>Clients are sent components 30 times a second, so those of players are not compared more often.</summary>
    public const uint TicksPerUpdate = 3;

    private readonly Row[] _rows = new Row[Scene.EntitiesMax];

    /// <summary>The newest version of any row.</summary>
    public uint Version { get; private set; }

    public void Set(Scene scene, int row, ReadOnlySpan<byte> components, bool isPassable)
    {
        ref var known = ref _rows[row];
        var serial = scene.Entities[row].Serial;
        if (known.Serial == serial && known.IsPassable == isPassable && components.SequenceEqual(known.Bytes.AsSpan(0, known.Length)))
            return;

        var bytes = known.Bytes is { } reused && reused.Length >= components.Length ? reused : new byte[Math.Max(64, 2 * components.Length)];
        components.CopyTo(bytes);
        known = new Row(serial, ++Version, isPassable, bytes, components.Length);
    }

    /// <summary>0 for an entity that cannot have components.</summary>
    public uint VersionOf(Scene scene, int row) => _rows[row].Serial == scene.Entities[row].Serial ? _rows[row].Version : 0;

    public ComponentUpdate UpdateOf(Scene scene, int row) => new()
    {
        Id = scene.TraitsOf(row).Id,
        IsPlayer = scene.TraitsOf(row).Kind == EntityKind.Avatar,
        IsPassable = _rows[row].IsPassable,
        Components = _rows[row].Bytes.AsSpan(0, _rows[row].Length),
    };

    private readonly record struct Row(uint Serial, uint Version, bool IsPassable, byte[]? Bytes, int Length);
}
