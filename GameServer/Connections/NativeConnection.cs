using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>A connection on the native transport.</summary>
/// <param name="id">The server's connection id.</param>
/// <param name="end">The server's end.</param>
/// <param name="socket">The game port.</param>
/// <param name="datagram">The sender's buffer, shared by all connections.</param>
internal sealed class NativeConnection(int id, SealedConnection end, NativeSocket socket, byte[] datagram) : ClientConnection(id)
{
    private NetworkAddress _address = end.Address;
    private ClientRoute _route = socket.RouteTo(end.Address);

    /// <summary>Use it under the lock.</summary>
    public SealedConnection End => end;

    public override int PortOffset => 0;

    public override ClientPath PathAt(long now) => ClientPath.Of(end, now);

    public override bool TrySend(ReadOnlySpan<byte> message, Delivery delivery, long now, long deadline)
    {
        if (delivery != Delivery.Unreliable)
            return end.IsClosing || end.TrySend(message, delivery);

        Send(end.Write(message, datagram, now), deadline);
        if (Probe.Due(_address, now - end.HeardAt, now) is [_, ..] probe)
            socket.Send(probe, _route);
        return true;
    }

    public override void Close(DenyReason reason, long now) => end.Close(reason, now);

    public override bool Update(long now)
    {
        if (end.Ended is not null || end.HasLingered(now) || now - end.HeardAt > ConnectionLimits.SilenceMicrosMax)
            return false;

        while (end.WriteDue(datagram, now) is > 0 and var length)
            Send(length);
        if (end.WriteChallenge(datagram, now, out var to) is > 0 and var challenge)
            socket.Send(datagram.AsSpan(0, challenge), socket.RouteTo(to));
        return true;
    }

    public override void Dispose()
    {
        base.Dispose();
        end.Dispose();
    }

    private void Send(int length, long deadline = long.MaxValue)
    {
        if (length == 0)
            return;

        if (_address != end.Address)
            (_address, _route) = (end.Address, socket.RouteTo(end.Address));
        socket.Send(datagram.AsSpan(0, length), _route, deadline);
    }
}
