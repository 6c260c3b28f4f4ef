using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Connections;

/// <summary>A connection whose transport does not acknowledge unreliable messages, so that congestion control relies on receipts.</summary>
internal abstract class ReceiptConnection(ServerPlace place, ConnectReason reason, TimeSpan now) : ServerConnection(place, reason, now)
{
    private TimeSpan _signOfLifeAt = now;

    public override TimeSpan SignOfLifeAt => _signOfLifeAt;

    public override CongestionControl Control => Receipts.Control;

    // Datagrams go wherever the last one came from, so a way that works in one direction only is not kept.
    protected override TimeSpan AnsweredAt => _signOfLifeAt;

    protected ReceiptLog Receipts { get; } = new(Micros(now));

    /// <summary>The client's time in the current step.</summary>
    protected TimeSpan PolledAt { get; private set; } = now;

    public override bool HasRoom()
    {
        Receipts.Pass(Micros(PolledAt));
        return Control.HasRoomForMessage;
    }

    public override void Poll(TimeSpan now) => PolledAt = now;

    protected void NoteSignOfLife() => _signOfLifeAt = PolledAt;
}
