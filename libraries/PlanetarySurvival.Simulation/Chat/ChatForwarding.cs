using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Sends a line to the servers that have a listener, or may get one: the owners and replicas of the regions within earshot.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind     21; 10 before link version 7
///      1    24  X, Y, Z  where it was said, 1/1024 m, world
///     25     n  Line     a NumberedLine; a ChatLine with kind 10
/// </code></remarks>
internal sealed class ChatForwarding(ServerWorld world)
{
    private const int HeaderSize = 25;

    /// <summary>A listener can be outside its region, or enter another one while the line is on its way.</summary>
    private const double RangeMetres = ProtocolLimits.EarshotMetres + 20;

    private readonly HashSet<string> _sentTo = new(StringComparer.Ordinal);

    public static bool TryRead(ReadOnlySpan<byte> frame, uint tick, out SpokenLine line)
    {
        var reader = new WireReader(frame[1..]);
        var place = new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64());
        var message = reader.Bytes(reader.Remaining);
        var isNumbered = NumberedLine.TryRead(message, out var numbered);
        var isPlain = ChatLine.TryRead(message, out var plain);
        var said = isNumbered ? numbered : new NumberedLine(0, 0, plain);

        // Servers up to release 1.2 forward text as they got it.
        line = new SpokenLine(said with { Line = said.Line with { Text = PlayerText.Clean(said.Line.Text) } }, place, tick);
        return isNumbered || isPlain;
    }

    /// <param name="line">The line.</param>
    /// <param name="region">The speaker's region.</param>
    /// <param name="isRepeat">Whether another server has sent it before. Peers that cannot recognise a duplicate then do not get it.</param>
    public void Send(in SpokenLine line, RegionId region, bool isRepeat)
    {
        _sentTo.Clear();
        var own = world.Map.Region(region);
        SendTo(own?.Owner, line, isRepeat);
        SendTo(own?.Backup, line, isRepeat);
        foreach (var view in world.Map.Touching(region))
        {
            if (view.Region.DistanceMetres(line.Place) > RangeMetres)
                continue;

            SendTo(view.Owner, line, isRepeat);
            SendTo(view.Backup, line, isRepeat);
        }
    }

    private void SendTo(string? peer, in SpokenLine line, bool isRepeat)
    {
        if (peer is null || !world.Peers.ContainsKey(peer) || !_sentTo.Add(peer))
            return;

        var isOld = world.Peers[peer].Version < LinkVersion.Extended;
        if (isOld && isRepeat)
            return;

        var frame = world.Output.Reserve(HeaderSize + NumberedLine.SizeMax);
        var writer = new WireWriter(frame);
        writer.Byte((byte)(isOld ? PeerFrameKind.Chat : PeerFrameKind.NumberedChat));
        writer.Int64(line.Place.X);
        writer.Int64(line.Place.Y);
        writer.Int64(line.Place.Z);
        var length = isOld ? line.Message.Line.Write(frame[HeaderSize..]) : line.Message.Write(frame[HeaderSize..]);
        world.Output.CommitPeer(peer, HeaderSize + length, Deadline.None);
    }
}
