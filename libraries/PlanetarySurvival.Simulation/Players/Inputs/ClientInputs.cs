namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// Takes input packets and input runs. A client sends to its former server for a round trip after its player has moved, so that server
/// forwards them, and the new one needs no round trip to go on.
/// </summary>
internal sealed class ClientInputs(TickContext context, PlayerRoster players, Action<Player> attach) : IFrameReceiver
{
    /// <summary>A client that has not followed its player after a second has to repeat its inputs at the new server.</summary>
    private const uint ForwardTicks = ProtocolLimits.TickRate;

    private const int ForwardedPerTickMax = 4;

    private readonly PlayerInput[] _inputs = new PlayerInput[InputRun.InputsMax];

    /// <summary>Raised with the frames of streams that follow a run's inputs.</summary>
    public event Action<Player, ReadOnlySpan<byte>>? Spoke;

    public void Register(FrameRouter frames)
    {
        frames.On<ForwardedInputs>((_, in to, packet) => OnForwarded(to, context.Tick, packet));
        frames.On<ForwardedRun>((_, in frame, run) => OnForwarded(frame.To, frame.Tick, run));
    }

    /// <summary>Returns the snapshots that the packet acknowledges; null if it was not for a player here.</summary>
    public SnapshotsSeen? Take(Client client, ReadOnlySpan<byte> message)
    {
        if (client.Player is null or { IsFrozen: true })
            Forward(client, message);
        if (client.Player is not { } player)
            return null;

        if (client.PacketsLeft == 0)
        {
            players.Refuse(player, Refusal.PacketTooMany);
            return null;
        }

        if (Add(player, client, message, tickShift: 0) is not { } received)
        {
            players.Refuse(player, Refusal.PacketUnreadable);
            return null;
        }

        client.PacketsLeft--;
        client.Backlog.Received(received, context.TickTimes.At(received.Seen.Tick), context.Tick);
        return received.Seen;
    }

    /// <summary>Inputs count only for a player who has just arrived, and whose client is here to get the answers to its actions.</summary>
    private void OnForwarded(in ForwardedInputs to, uint tick, ReadOnlySpan<byte> inputs)
    {
        if (players.Find(to.Player) is not { } player || (player.Session, player.Epoch) != (to.Session, to.Epoch))
            return;

        if (player.Client is null)
            attach(player);
        if (player is { ArrivalUnconfirmed: true, Client: { Join: null } client } && client.Session == to.Session)
            Add(player, client, inputs, tickShift: (long)context.Tick - tick);
    }

    private ReceivedInputs? Add(Player player, Client client, ReadOnlySpan<byte> message, long tickShift)
    {
        var queue = player.Inputs;
        var tick = context.Tick + 1;
        if (message is not [(byte)MessageKind.InputRun, ..])
            return InputPacket.TryRead(message, _inputs, out var packet) ? ReceivedInputs.Add(packet, queue, tick) : null;
        if (!InputRun.TryRead(message, _inputs, out var run))
            return null;

        if (!run.Frames.IsEmpty)
            Spoke?.Invoke(player, run.Frames);

        var last = run.FirstSequence + (uint)run.Inputs.Length - 1;
        var isComplete = run.Pose is not null && run.FirstSequence <= queue.FirstMissing;
        var hasNews = queue.Add(run.FirstSequence, run.Inputs, tick);
        if (run.Pose is { } newest)
            queue.AddPose(last, newest);
        for (var i = 0; i < run.Inputs.Length; i++)
        {
            var sequence = run.FirstSequence + (uint)i;
            if (run.Inputs[i].Action.Kind == PlayerActionKind.None || !run.TryGetContext(i, out var pose, out var view, out var tail))
                continue;

            queue.AddContext(sequence, pose, view with { Tick = view.Tick > 0 ? view.Tick + tickShift : 0 });
            if (!tail.IsEmpty && client.KnowsGame)
                (client.Tails ??= new ActionTails()).Add(sequence, tail);
        }

        return new ReceivedInputs(run.Seen, last, isComplete, hasNews);
    }

    private void Forward(Client client, ReadOnlySpan<byte> message)
    {
        if (client.Forwarding is not { } to || context.Tick - to.SinceTick > ForwardTicks || to.Session != client.Session || to.Server == context.Server ||
            message.Length > ProtocolLimits.DatagramBytesMax || !context.IsLinked(to.Server))
            return;

        client.Forwarded = (context.Tick, client.Forwarded.Tick == context.Tick ? client.Forwarded.Packets + 1 : 1);
        if (client.Forwarded.Packets > ForwardedPerTickMax)
            return;

        var frame = new ForwardedInputs(client.Id, to.Session, to.PlayerEpoch);
        if (message is [(byte)MessageKind.InputRun, ..])
            context.Output.Send(to.Server, new ForwardedRun(frame, context.Tick), Deadline.None, message);
        else
            context.Output.Send(to.Server, frame, Deadline.None, message);
    }
}
