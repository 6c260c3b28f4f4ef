using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>What players say goes to those around, on this server and on the neighbours'; what operators say goes to all. Nothing of it is kept.</summary>
/// <remarks>To a neighbour:
/// <code>
/// offset  size  field
///      0     1  Kind     10
///      1    24  X, Y, Z  where it is said, 1/1024 m, world
///     25     n  Line     a ChatLine
/// </code></remarks>
internal sealed class ChatStage(ServerWorld world)
{
    private const int HeaderSize = 25;

    /// <summary>Two lines a second are passed on, and so many at once; more are dropped.</summary>
    private const uint TicksPerLine = ProtocolLimits.TickRate / 2;
    private const uint LinesAtOnce = 5;

    /// <summary>The newest mutes and block lists.</summary>
    public DirectivesLoad? Rules { get; private set; }

    /// <summary>Takes over mutes and block lists.</summary>
    public void Follow(DirectivesLoad load) => Rules = load;

    /// <summary>A client says something.</summary>
    public void Say(Client client, ReadOnlySpan<byte> message)
    {
        if (client.Player is not { IsVisible: true } player || !Contracts.Protocol.Say.TryRead(message, out var say))
            return;

        var paidOff = Math.Max(client.SaidUntilTick, world.Tick) + TicksPerLine;
        if (paidOff - world.Tick > LinesAtOnce * TicksPerLine)
            return;

        client.SaidUntilTick = paidOff;
        Span<byte> line = stackalloc byte[ChatLine.SizeMax];
        line = line[..new ChatLine(player.Id, player.Name, say.Text).Write(line)];
        Tell(player.Place, line);
        TellNeighbours(player.Region, player.Place, line);
    }

    /// <summary>An operator says something to all players; they hear it from nobody.</summary>
    public void Announce(string text)
    {
        Span<byte> line = stackalloc byte[ChatLine.SizeMax];
        line = line[..new ChatLine(default, "", text).Write(line)];
        foreach (var player in world.Players.Values)
            Tell(player, line);
    }

    /// <summary>Somebody near a border of ours said something.</summary>
    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var place = new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64());
        var line = reader.Bytes(reader.Remaining);
        if (!reader.Failed && ChatLine.TryRead(line, out _))
            Tell(place, line);
    }

    private void Tell(WorldPosition place, ReadOnlySpan<byte> line)
    {
        foreach (var player in world.Players.Values)
        {
            if (player.Place.DistanceMetres(place) <= ProtocolLimits.EarshotMetres)
                Tell(player, line);
        }
    }

    private void Tell(Player player, ReadOnlySpan<byte> line)
    {
        if (player.Client is not { Welcomed: true } client)
            return;

        line.CopyTo(world.Output.Reserve(line.Length));
        world.Output.CommitClient(client.Connection, line.Length, Delivery.Reliable, Deadline.None);
    }

    private void TellNeighbours(OwnedRegion region, WorldPosition place, ReadOnlySpan<byte> line)
    {
        foreach (var border in region.Borders)
        {
            if (!world.Peers.ContainsKey(border.Peer) || !border.IsWithin(ProtocolLimits.EarshotMetres, place))
                continue;

            var writer = new WireWriter(world.Output.Reserve(HeaderSize + line.Length));
            writer.Byte((byte)PeerFrameKind.Chat);
            writer.Int64(place.X);
            writer.Int64(place.Y);
            writer.Int64(place.Z);
            writer.Bytes(line);
            world.Output.CommitPeer(border.Peer, writer.Length, Deadline.None);
        }
    }
}
