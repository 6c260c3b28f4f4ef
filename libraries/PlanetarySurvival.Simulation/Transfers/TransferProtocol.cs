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
/// merges. Each frame is a kind and a TransferId (20 bytes), followed by:
/// <code>
/// commit    target cell (8), the player's packed TimeBudget (4), PlayerRecord with the source's epoch and the body relative to the target region;
///           for a teleport then the Teleport (9)
/// entity    target cell (8), EntityRecord, TransferPayload, the entity's timers: the commit of anything but a player
/// arrived   nothing: a player's arrival is durable, and the answer waits for the database
/// answer    arrived (1), Traveller (16)
/// close     lowest open id of the source region (20)
/// question  Traveller (16), target cell (8), epoch of the querying region (8)
/// cause     LogPosition (24), round (8): see TransferCauses
/// </code></remarks>
internal sealed class TransferProtocol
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
            OnFrame(_world.Server, _channel.Loopback.Dequeue());
    }

    public void SendDurableCloses() => _source.SendDurableCloses();

    public void ForgetReplacedSources() => _target.ForgetReplacedSources();

    public void OnFrame(string from, ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame);
        var kind = (PeerFrameKind)reader.Byte();
        var id = TransferId.Read(ref reader);
        if (reader.Failed)
            return;

        switch (kind)
        {
            case PeerFrameKind.TransferCause:
                _causes.OnFrame(from, id, ref reader);
                break;

            case PeerFrameKind.TransferCommit:
                _target.OnPlayerCommit(from, id, ref reader);
                break;
            case PeerFrameKind.EntityCommit:
                _target.OnEntityCommit(from, id, ref reader);
                break;
            case PeerFrameKind.TransferArrived when reader.Complete:
                _source.OnArrived(from, id);
                break;
            case PeerFrameKind.TransferAnswer:
                _source.OnAnswer(from, id, ref reader);
                break;
            case PeerFrameKind.TransferClose:
                _target.OnClose(from, id, ref reader);
                break;
            case PeerFrameKind.TransferQuestion:
                _target.OnQuery(from, id, ref reader);
                break;
        }
    }
}
