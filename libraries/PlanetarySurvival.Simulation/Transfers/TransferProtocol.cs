using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// Moves players and bodies between regions (docs/transfers.md, T1 to T6). The source logs an intent. Once that is durable, it freezes the entity and
/// sends the commit. The target logs the arrival and answers once that is durable and, for a player, in the database. The source removes the entity and sends
/// the close once that is durable. Messages are idempotent and repeated until answered. Two regions of one server take the same steps without the network.
/// </summary>
/// <remarks>
/// A transfer is addressed to a cell, the smallest possible region. The region around that cell decides, so a query finds the decision across splits and
/// merges.
/// </remarks>
internal sealed class TransferProtocol(
    TickContext context, OwnedRegions regions, PlayerRoster players, IReadOnlyList<ICargoHandler> cargo, Teleports teleports,
    TransferRelay relay, Action<OwnedRegion, ulong> joinRound) : IFrameReceiver
{
    private readonly TransferChannel _channel = new(context, relay);

    public TransferSource Source => field ??= new(context, regions, players, cargo, teleports, _channel, Causes);

    public TransferTarget Target => field ??= new(context, regions, players, cargo, _channel, Causes, Source);

    private TransferCauses Causes => field ??= new(_channel, joinRound);

    public void Register(FrameRouter frames)
    {
        Causes.Register(frames);
        Source.Register(frames);
        Target.Register(frames);
    }

    public void Step()
    {
        foreach (var region in regions.Due)
        {
            if (!region.IsAuthoritative)
                continue;

            Source.Step(region);
            Target.Step(region);
        }

        // Frames that these cause are delivered in the next tick.
        for (var i = _channel.Loopback.Count; i > 0; i--)
            context.Frames.Receive(context.Server, _channel.Loopback.Dequeue());
    }
}
