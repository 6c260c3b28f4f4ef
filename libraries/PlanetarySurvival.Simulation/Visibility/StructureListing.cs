using PlanetarySurvival.Simulation.Entities;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>A structure's entries in <see cref="StructureUpdates"/>. They are encoded once for all clients.</summary>
internal sealed class StructureListing
{
    public const int StateSizeMax = 1 + ComponentUpdate.SizeMin + ComponentBlock.PlayerBytesMax;

    private readonly byte[] _placed = new byte[StructureEntry.PlacedSize];
    private byte[] _state = [];
    private int _stateLength;
    private (ulong Version, GameDefinition? Game) _encoded;

    public ReadOnlySpan<byte> Placed => _placed;

    /// <summary>Empty unless an active game has declared the structure's type.</summary>
    public ReadOnlySpan<byte> State => _state.AsSpan(0, _stateLength);

    public StructureDigest Digest { get; private set; }

    public bool IsOf(ulong version, GameDefinition? game) => _encoded == (version, game);

    public void Encode(in EntityRecord entity, ulong version, GameDefinition? game)
    {
        var frame = entity.Frame();
        var writer = new WireWriter(_placed);
        new StructureEntry { Traits = SceneCollector.TraitsOf(entity), Place = frame.Place, Turn = frame.Turn }.Write(ref writer);
        _stateLength = game is not null && entity.TypeIn(game) is not null ? EncodeState(entity, game) : 0;
        _encoded = (version, game);
        Digest = new StructureDigest(StructureDigest.Hash(Placed), State.IsEmpty ? 0 : StructureDigest.Hash(State));
    }

    private int EncodeState(in EntityRecord entity, GameDefinition game)
    {
        var components = entity.Components;
        var visible = game.Visible(components.Bytes, Seen.Nearby, stackalloc byte[ComponentBlock.PlayerBytesMax]);
        var update = new ComponentUpdate { Id = entity.Body.Id.Value, IsPassable = entity.IsPassable, Components = visible };
        if (_state.Length < 1 + update.Size)
            _state = new byte[2 * update.Size];

        scoped var writer = new WireWriter(_state);
        new StructureEntry { Change = StructureChange.State, State = update }.Write(ref writer);
        return writer.Length;
    }
}
