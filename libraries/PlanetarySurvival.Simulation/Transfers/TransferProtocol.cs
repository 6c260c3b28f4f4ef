using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Actions;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Structures;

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
internal sealed class TransferProtocol : IFrameReceiver
{
    private readonly ServerWorld _world;
    private readonly TransferChannel _channel;
    private readonly TransferCauses _causes;
    private readonly TransferSource _source;
    private readonly TransferTarget _target;

    public TransferProtocol(
        ServerWorld world, Errands errands, BorderLinks links, Messages messages, PlaceEffects places, Teleports teleports,
        TransferRelay relay, ChatStage chat, Action<OwnedRegion, ulong> joinRound)
    {
        _world = world;
        _channel = new TransferChannel(world, relay);
        _causes = new TransferCauses(_channel, joinRound);
        _source = new TransferSource(world, errands, links, teleports, _channel, _causes, chat);
        _target = new TransferTarget(world, errands, links, messages, places, _channel, _causes, _source);
    }

    public void Register(FrameRouter frames)
    {
        _causes.Register(frames);
        _source.Register(frames);
        _target.Register(frames);
    }

    public void Step()
    {
        foreach (var region in _world.DueRegions)
        {
            if (!region.IsAuthoritative)
                continue;

            _source.Step(region);
            _target.Step(region);
        }

        // Frames that these cause are delivered in the next tick.
        for (var i = _channel.Loopback.Count; i > 0; i--)
            _world.Frames.Receive(_world.Server, _channel.Loopback.Dequeue());
    }

    public void SendDurableCloses() => _source.SendDurableCloses();

    public void ForgetReplacedSources() => _target.ForgetReplacedSources();
}
