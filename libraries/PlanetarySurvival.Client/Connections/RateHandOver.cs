using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Connections;

/// <summary>
/// All of a client's connections share its link, but only the primary learns what that bears. This passes it on to the standby
/// connections, in both directions, so that a change of server does not flood a narrow link.
/// </summary>
internal sealed class RateHandOver
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    private TimeSpan _passedAt;
    private long _received;

    public void Step(TimeSpan now, ServerConnections connections, ServerConnection? primary)
    {
        if (now - _passedAt < Every)
            return;

        var received = connections.Traffic.BytesReceived + connections.Traffic.PacketsReceived * CongestionControl.HeaderBytes;
        Span<byte> hint = stackalloc byte[DownlinkHint.Size];
        new DownlinkHint((uint)((received - _received) / (now - _passedAt).TotalSeconds)).Write(hint);
        _passedAt = now;
        _received = received;

        // A primary that falls silent says nothing about the link.
        if (primary?.Control is not { IsStalled: false } uplink)
            return;

        for (var i = 0; i < connections.Open.Count; i++)
        {
            if (connections.Open[i] is not { Connected: true } standby || standby == primary)
                continue;

            if (uplink.BytesPerSecond < RateControl.BytesPerSecondFirst)
                standby.Control?.StartAt(uplink.BytesPerSecond);
            if (primary.Status.IsLinkLimited)
                standby.Send(hint, Delivery.Reliable);
        }
    }
}
