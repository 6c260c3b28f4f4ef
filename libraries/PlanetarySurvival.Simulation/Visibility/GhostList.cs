using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// The ghosts that a region sends to a neighbour, each as a delta against its last state. Both sides keep one list. A frame is dropped if
/// its lease has expired, so frames are numbered, and full states are sent once a second.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Number   one more than the last time
///      1     1  Whole    1: all of each; 0: differences, of the same players in the same order
///      2     2  Count    at most 1024
///      4     n  Players  bits, see EntityCode
/// </code></remarks>
internal sealed class GhostList
{
    /// <summary>Further players are left out.</summary>
    public const int CountMax = 1024;

    private const int HeaderSize = 4;
    private const int TimesPerWhole = 30;

    private readonly List<Told> _players = [];
    private byte _number;
    private int _sinceWhole = TimesPerWhole;

    /// <summary>The number of players in the last frame.</summary>
    public int Count => _players.Count;

    /// <summary>One of them.</summary>
    public (PlayerId Id, EntityFrame Frame) this[int index] => (_players[index].Id, _players[index].Now);

    /// <summary>Bytes that suffice for so many players.</summary>
    public static int SizeOf(int players) => HeaderSize + (players + 1) * EntityCode.BytesMax;

    /// <summary>Tells how they are now, and returns the length in bytes.</summary>
    public int Write(Span<byte> buffer, List<(PlayerId Id, EntityFrame Frame)> players)
    {
        var isWhole = ++_sinceWhole >= TimesPerWhole || !AreSame(players);
        var writer = new WireWriter(buffer);
        writer.Put(++_number).Put(isWhole).Put((ushort)players.Count);
        if (isWhole)
        {
            _players.Clear();
            _sinceWhole = 0;
        }

        var bits = new BitWriter(buffer[HeaderSize..]);
        for (var i = 0; i < players.Count; i++)
        {
            var (id, now) = players[i];
            if (isWhole)
            {
                EntityCode.WriteWhole(ref bits, EntityTraits.Avatar(id), now);
                _players.Add(new Told(id, now, now));
            }
            else
            {
                EntityCode.WriteChange(ref bits, EntityKind.Avatar, _players[i].Now, _players[i].Before, now);
                _players[i] = new Told(id, now, _players[i].Now);
            }
        }

        return HeaderSize + bits.Finish();
    }

    /// <summary>
    /// Takes in what <see cref="Write"/> wrote. False if it is malformed, or something before it never came: then the next whole one is waited for.
    /// </summary>
    public bool TryRead(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var number = reader.Byte();
        var isWhole = reader.Bool();
        var count = reader.UInt16();
        if (reader.Failed || count > CountMax || (!isWhole && (number != (byte)(_number + 1) || count != _players.Count)))
            return false;

        _number = number;
        if (isWhole)
            _players.Clear();
        var bits = new BitReader(bytes[HeaderSize..]);
        for (var i = 0; i < count && !bits.Failed; i++)
        {
            if (isWhole)
            {
                var now = EntityCode.ReadWhole(ref bits, out var traits);
                if (traits.Kind != EntityKind.Avatar)
                    bits.Fail();
                _players.Add(new Told(new PlayerId(traits.Id), now, now));
            }
            else
            {
                var then = _players[i];
                _players[i] = new Told(then.Id, EntityCode.ReadChange(ref bits, EntityKind.Avatar, then.Now, then.Before), then.Now);
            }
        }

        if (bits.Complete)
            return true;

        _players.Clear();
        return false;
    }

    private bool AreSame(List<(PlayerId Id, EntityFrame Frame)> players)
    {
        if (players.Count != _players.Count)
            return false;

        for (var i = 0; i < players.Count; i++)
        {
            if (players[i].Id != _players[i].Id)
                return false;
        }

        return true;
    }

    private readonly record struct Told(PlayerId Id, EntityFrame Now, EntityFrame Before);
}
