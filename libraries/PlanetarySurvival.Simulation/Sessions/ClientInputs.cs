using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Sessions;

/// <summary>
/// Takes input packets. A client sends to its former server for a round trip after its player has moved, so that server forwards them, and the new one
/// needs no round trip to go on.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind         28
///      1     8  Player
///      9     8  Session
///     17     8  PlayerEpoch  at the receiver
///     25     n  InputPacket
/// </code></remarks>
internal sealed class ClientInputs(ServerWorld world)
{
    private const int HeaderSize = 25;

    /// <summary>A client that has not followed its player after a second has to repeat its inputs at the new server.</summary>
    private const uint ForwardTicks = ProtocolLimits.TickRate;

    private const int ForwardedPerTickMax = 4;

    /// <summary>Returns the snapshots that the packet acknowledges; null if it was not for a player here.</summary>
    public SnapshotsSeen? Take(Client client, ReadOnlySpan<byte> message)
    {
        if (client.Player is null or { IsFrozen: true })
            Forward(client, message);
        if (client.Player is not { } player)
            return null;

        if (client.PacketsLeft == 0)
        {
            world.Refuse(player, Refusal.PacketTooMany);
            return null;
        }

        var seen = Add(player, message);
        if (seen is null)
            world.Refuse(player, Refusal.PacketUnreadable);
        else
            client.PacketsLeft--;
        return seen;
    }

    /// <summary>Inputs count only for a player who has just arrived, and whose client is here to get the answers to its actions.</summary>
    /// <param name="frame">From a peer.</param>
    /// <param name="attach">Gives a player its standby connection.</param>
    public void OnForwarded(ReadOnlySpan<byte> frame, Action<Player> attach)
    {
        var reader = new WireReader(frame[1..]);
        var (id, session, epoch) = (new PlayerId(reader.UInt64()), reader.UInt64(), reader.UInt64());
        if (reader.Failed || world.Players.GetValueOrDefault(id) is not { } player || (player.Session, player.Epoch) != (session, epoch))
            return;

        if (player.Client is null)
            attach(player);
        if (player is { ArrivalUnconfirmed: true, Client.Join: null } && player.Client.Session == session)
            Add(player, frame[HeaderSize..]);
    }

    private static SnapshotsSeen? Add(Player player, ReadOnlySpan<byte> message)
    {
        Span<PlayerInput> inputs = stackalloc PlayerInput[ProtocolLimits.InputsPerPacketMax];
        if (!InputPacket.TryRead(message, inputs, out var packet))
            return null;

        player.Inputs.Add(packet);
        player.Stance.Claim(packet.Pose, packet.LastSequence);
        return packet.Seen;
    }

    private void Forward(Client client, ReadOnlySpan<byte> message)
    {
        if (client.Forwarding is not { } to || world.Tick - to.SinceTick > ForwardTicks || to.Session != client.Session || to.Server == world.Server ||
            message.Length > InputPacket.SizeMax || !world.IsLinkedAndCurrent(to.Server))
            return;

        client.Forwarded = (world.Tick, client.Forwarded.Tick == world.Tick ? client.Forwarded.Packets + 1 : 1);
        if (client.Forwarded.Packets > ForwardedPerTickMax)
            return;

        var writer = new WireWriter(world.Output.Reserve(HeaderSize + message.Length));
        writer.Byte((byte)PeerFrameKind.ForwardedInputs);
        writer.UInt64(client.Id.Value);
        writer.UInt64(to.Session);
        writer.UInt64(to.PlayerEpoch);
        writer.Bytes(message);
        world.Output.CommitPeer(to.Server, writer.Length, Deadline.None);
    }
}
