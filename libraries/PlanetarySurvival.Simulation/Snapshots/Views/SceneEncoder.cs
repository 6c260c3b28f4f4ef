using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Encodes the entities of a <see cref="Scene"/> for one thread. Each encoding is made once a tick, and copied for every client that needs
/// it. The bytes do not depend on which clients came before.
/// </summary>
internal sealed class SceneEncoder(Scene scene)
{
    private const int RestBytesMax = 4;

    private readonly Row[] _rows = new Row[Scene.EntitiesMax];
    private readonly (uint Tick, ulong Code)[] _coarse = new (uint, ulong)[Scene.EntitiesMax];
    private readonly byte[] _restCodes = new byte[Scene.EntitiesMax * RestBytesMax + EntityCode.BytesMax];
    private Code[] _codes = new Code[4096];
    private byte[] _bytes = new byte[64 * 1024];
    private int _codesUsed;
    private int _bytesUsed;
    private uint _tick;

    public Scene Scene => scene;

    public Ranking Ranking { get; } = new();

    /// <summary>An entity's encoding. It is valid until the next call, and is followed by other bytes.</summary>
    /// <param name="row">Of a present entity.</param>
    /// <param name="age">Ticks since the baseline; 0 for the full state.</param>
    /// <param name="goesOn">Whether the motion from the state of twice that age is extrapolated.</param>
    /// <param name="showsTeleports">Whether the client has that extension.</param>
    /// <param name="bits">The length.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ReadOnlySpan<byte> Encoded(int row, int age, bool goesOn, bool showsTeleports, out int bits)
    {
        ref readonly var known = ref _rows[row];
        if (age > 0 && (bits = known.RestBits) > 0 && known.RestSince == scene.Entities[row].ChangedTick)
            return _restCodes.AsSpan(row * RestBytesMax);

        var variant = goesOn ? -age : age;
        var number = Find(row, variant, hidesTeleport: false);
        if (!showsTeleports && _codes[number].HasTeleport)
            number = Find(row, variant, hidesTeleport: true);
        bits = _codes[number].Bits;
        return _bytes.AsSpan(_codes[number].Offset);
    }

    /// <summary>A present avatar's <see cref="CoarseCode"/>.</summary>
    public ulong Coarse(int row)
    {
        ref var coarse = ref _coarse[row];
        if (coarse.Tick != scene.Tick)
            coarse = (scene.Tick, CoarseCode.Pack(scene.Before(row, 0)));
        return coarse.Code;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int Find(int row, int variant, bool hidesTeleport)
    {
        var number = _rows[row].Tick == scene.Tick ? _rows[row].LastCode : 0;
        while (number != 0 && (_codes[number].Variant != variant || _codes[number].HidesTeleport != hidesTeleport))
            number = _codes[number].Previous;
        return number == 0 ? Encode(row, variant, hidesTeleport) : number;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Encode(int row, int variant, bool hidesTeleport)
    {
        if (_tick != scene.Tick)
            _codesUsed = _bytesUsed = 0;
        _tick = scene.Tick;
        if (_bytesUsed + EntityCode.BytesMax > _bytes.Length)
            Array.Resize(ref _bytes, 2 * _bytes.Length);
        if (++_codesUsed == _codes.Length)
            Array.Resize(ref _codes, 2 * _codes.Length);

        ref readonly var entity = ref scene.Entities[row];
        var age = Math.Abs(variant);
        ref readonly var now = ref scene.Before(row, 0);
        ref readonly var then = ref scene.Before(row, age);
        ref readonly var earlier = ref scene.Before(row, variant < 0 ? 2 * age : age);
        var bits = new BitWriter(_bytes.AsSpan(_bytesUsed));

        // A full state has no teleport count, so that it is the same for all clients. They look only at changes of the count.
        if (age == 0)
            EntityCode.WriteWhole(ref bits, scene.TraitsOf(row), now with { TeleportCount = 0 });
        else if (hidesTeleport)
            EntityCode.WriteChange(ref bits, entity.Kind, then, earlier, now with { TeleportCount = then.TeleportCount });
        else
            EntityCode.WriteChange(ref bits, entity.Kind, then, earlier, now);

        ref var known = ref _rows[row];
        var previous = known.Tick == _tick ? known.LastCode : 0;
        var code = new Code(_bytesUsed, previous, (short)bits.Bits, (sbyte)variant, now.TeleportCount != then.TeleportCount, hidesTeleport);
        _codes[_codesUsed] = code;
        _bytesUsed += bits.Finish();
        if (age > 0 && !entity.HasHistory && code.Bits <= 8 * RestBytesMax)
        {
            _bytes.AsSpan(code.Offset, RestBytesMax).CopyTo(_restCodes.AsSpan(row * RestBytesMax));
            known.RestBits = (byte)code.Bits;
            known.RestSince = entity.ChangedTick;
        }

        known.Tick = _tick;
        return known.LastCode = _codesUsed;
    }

    private struct Row
    {
        /// <summary>The newest of its encodings in <see cref="Tick"/>, counted from 1.</summary>
        public int LastCode;

        public uint Tick;

        /// <summary>The length of the encoding that says it is unchanged. That holds until the entity changes or is replaced.</summary>
        public byte RestBits;

        public uint RestSince;
    }

    /// <param name="Offset">Of its bytes.</param>
    /// <param name="Previous">The entity's previous encoding in this tick; 0 if there is none.</param>
    /// <param name="Bits">Its length.</param>
    /// <param name="Variant">The age of the baseline, negative if motion is extrapolated.</param>
    /// <param name="HasTeleport">Whether the entity was teleported since the baseline.</param>
    /// <param name="HidesTeleport">Whether the encoding is for clients without that extension.</param>
    private readonly record struct Code(int Offset, int Previous, short Bits, sbyte Variant, bool HasTeleport, bool HidesTeleport);
}
