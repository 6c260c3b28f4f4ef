using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// Everything that clients may be shown: how it is in this tick, and how it was in the last 64. An entity keeps its row for as long as it is shown.
/// What differs between two ticks is encoded once a tick, and copied for everybody who has the older one.
/// </summary>
internal sealed class Scene
{
    /// <summary>Entities at a time; further ones are not shown until others are gone.</summary>
    public const int EntitiesMax = 8192;

    /// <summary>Rows that item drops leave to structures, and structures to players.</summary>
    private const int ReservedRows = 512;

    private readonly Dictionary<(bool IsBody, ulong Id), int> _rows = [];
    private readonly List<int> _free = [];
    private readonly SceneEntity[] _entities = new SceneEntity[EntitiesMax];
    private readonly List<int> _woken = new(EntitiesMax);
    private readonly GridPlace[] _places = new GridPlace[EntitiesMax];
    private readonly Presence[] _presence = new Presence[EntitiesMax];
    private byte[] _codes = new byte[64 * 1024];
    private int _codesUsed;

    /// <summary>The present tick.</summary>
    public uint Tick { get; private set; }

    /// <summary>Rows below this are in use, or were.</summary>
    public int RowsEnd { get; private set; }

    /// <summary>The last tick in which something went.</summary>
    public uint GoneTick { get; private set; }

    /// <summary>Rows of what began to move in this tick, after a rest.</summary>
    public List<int> Woken => _woken;

    /// <summary>Where everything is, by row: what is looked through for each client. Rows that are not in use keep their last place.</summary>
    public ReadOnlySpan<GridPlace> Places => _places.AsSpan(0, RowsEnd);

    /// <summary>What is, or was, in a row.</summary>
    public SceneEntity this[int row] => _entities[row];

    /// <summary>Begins a tick. Then everything that is there is shown.</summary>
    public void Begin(uint tick)
    {
        Tick = tick;
        _codesUsed = 0;
        _woken.Clear();
    }

    /// <summary>An entity as it is in this tick. Returns its row; null if the scene is full.</summary>
    public int? Show(in EntityTraits traits, in EntityFrame frame)
    {
        var key = (traits.Kind != EntityKind.Avatar, traits.Id);
        if (!_rows.TryGetValue(key, out var row))
        {
            var reserved = traits.Kind == EntityKind.Avatar ? 0 : traits.Item.IsStructure ? ReservedRows : 2 * ReservedRows;
            if (_rows.Count + reserved >= EntitiesMax || !TryTakeRow(out row))
                return null;

            _rows.Add(key, row);
            _entities[row].Begin(traits, Tick, frame);
        }

        if (_entities[row].Show(Tick, frame))
            _woken.Add(row);
        _places[row] = frame.Place;
        _presence[row] = new Presence(Tick, _entities[row].HasOneState);
        return row;
    }

    /// <summary>Shows an entity of the last tick unchanged, without touching its history. False if that history is not yet all the same.</summary>
    public bool TryKeep(int row)
    {
        if (_presence[row].HasOneState)
            _presence[row] = new Presence(Tick, HasOneState: true);
        return _presence[row].HasOneState;
    }

    /// <summary>Whether a body was shown in this tick.</summary>
    public bool Shows(BodyId body) => _rows.TryGetValue((true, body.Value), out var row) && _presence[row].Tick == Tick;

    /// <summary>Ends the collection: what was not shown is gone.</summary>
    public void End()
    {
        for (var row = 0; row < RowsEnd; row++)
        {
            if (_presence[row].Tick == Tick || _entities[row] is not { IsPresent: true } entity)
                continue;

            GoneTick = Tick;
            entity.End();
            _rows.Remove((entity.Traits.Kind != EntityKind.Avatar, entity.Traits.Id));
            _free.Add(row);
        }
    }

    /// <summary>An entity's bits, encoded at the first question in a tick.</summary>
    /// <param name="entity">One that is there.</param>
    /// <param name="age">Ticks since the state that it is to differ from; 0 for all of it.</param>
    /// <param name="goesOn">Whether its motion from the state before that, as much older again, is to be continued.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public EntityCodeBits Encoded(SceneEntity entity, int age, bool goesOn)
    {
        ref var code = ref entity.CodeOf(age, goesOn);
        if (code.Tick != Tick)
            code = Encode(entity, age, goesOn);
        return code;
    }

    /// <summary>The bytes of what was encoded in this tick.</summary>
    public ReadOnlySpan<byte> Bytes(EntityCodeBits code) => _codes.AsSpan(code.Offset, (code.Bits + 7) / 8);

    private EntityCodeBits Encode(SceneEntity entity, int age, bool goesOn)
    {
        if (_codesUsed + EntityCode.BytesMax > _codes.Length)
            Array.Resize(ref _codes, _codes.Length * 2);
        var bits = new BitWriter(_codes.AsSpan(_codesUsed));
        if (age == 0)
            EntityCode.WriteWhole(ref bits, entity.Traits, entity.Now);
        else
            EntityCode.WriteChange(ref bits, entity.Traits.Kind, entity.Before(age), entity.Before(goesOn ? 2 * age : age), entity.Now);
        var code = new EntityCodeBits(Tick, _codesUsed, bits.Bits);
        _codesUsed += bits.Finish();
        return code;
    }

    private bool TryTakeRow(out int row)
    {
        row = RowsEnd;
        if (_free.Count > 0)
        {
            row = _free[^1];
            _free.RemoveAt(_free.Count - 1);
        }
        else if (row < EntitiesMax)
        {
            _entities[row] = new SceneEntity();
            RowsEnd++;
        }

        return row < EntitiesMax;
    }

    // Stored outside SceneEntity, so that a tick does not touch the memory of resting entities.
    private readonly record struct Presence(uint Tick, bool HasOneState);
}
