using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Sends one client the components that changed: its own with its bag, those that it subscribes to, and those of the entities in its view.
/// Each hello begins a new feed.
/// </summary>
/// <param name="sinceTick">When the hello came.</param>
internal sealed class ComponentFeed(uint sinceTick)
{
    /// <summary>A message is closed at this size, which is about one fragment. At 30 messages a second that is 130 kbit/s.</summary>
    private const int BytesPerMessage = 540;

    /// <summary>Nothing is queued for a client that has acknowledged no snapshot for so long: a full reliable queue would end its connection.</summary>
    public const uint SilenceTicksMax = ProtocolLimits.TickRate;

    private readonly StreamCredit _credit = new(share: 0.25f, burstSeconds: 0.25f);
    private readonly uint[] _sent = new uint[SnapshotLimits.SlotsMax];
    private readonly byte[] _own = new byte[ComponentBlock.PlayerBytesMax];
    private readonly uint[] _sentCopies = new uint[GameBuilder.SubscriptionsMax];
    private int _ownLength = -1;
    private Bag _bag;
    private int _nextSlot;

    // As of the last look at all slots.
    private (ClientView? View, uint Slots, uint Components) _versions;

    /// <summary>Sends the player's own state if it has changed.</summary>
    public void SendOwn(TickContext context, Player player)
    {
        if (context.Game is not { } game)
            return;

        Span<byte> buffer = stackalloc byte[ComponentBlock.PlayerBytesMax];
        var length = game.Visible(player.Game.Components, Seen.BySelf, buffer).Length;
        if (player.Game.Components is [0, ..])
            AddMobilityAndHands(player.Game.Components, buffer, ref length);

        var visible = buffer[..length];
        if (_ownLength >= 0 && _bag == player.Game.Bag && visible.SequenceEqual(_own.AsSpan(0, _ownLength)))
            return;

        visible.CopyTo(_own);
        _ownLength = visible.Length;
        _bag = player.Game.Bag;
        var update = new ComponentUpdate { Id = player.Id.Value, IsPlayer = true, Components = _own.AsSpan(0, _ownLength), Bag = _bag };
        var writer = Begin(context, update.Size);
        update.Write(ref writer);
        Send(context, player.Client!, writer.Length);
    }

    /// <summary>Sends the player's own state and as many others as fit. The slots take turns.</summary>
    public void Step(TickContext context, Player player, Scene scene, SceneComponents components)
    {
        var client = player.Client!;
        if (context.Tick - Math.Max(client.Seen.Tick, sinceTick) > SilenceTicksMax || !_credit.HasRoom(context.Tick, client.Path))
            return;

        SendOwn(context, player);
        SendCopies(context, player);
        var view = client.Feed.View!;
        var versions = (view, view.SlotsVersion, components.Version);
        if (_versions == versions)
            return;

        var writer = Begin(context, BytesPerMessage + ComponentUpdate.SizeMin + ComponentBlock.PlayerBytesMax);
        var left = view.SlotsEnd;
        for (; left > 0 && writer.Length < BytesPerMessage; left--)
        {
            var row = view.RowOf(_nextSlot);
            var version = row < 0 ? 0 : components.VersionOf(scene, row);
            if (version != 0 && version != _sent[_nextSlot])
                components.UpdateOf(scene, row).Write(ref writer);
            _sent[_nextSlot] = version;
            _nextSlot = _nextSlot + 1 < view.SlotsEnd ? _nextSlot + 1 : 0;
        }

        _versions = left == 0 ? versions : default;
        if (writer.Length > 1)
            Send(context, client, writer.Length);
    }

    // An empty copy takes back an earlier one.
    private void SendCopies(TickContext context, Player player)
    {
        for (var i = 0; i < player.Subscriptions.Count; i++)
        {
            if (player.Subscriptions[i] is not { Id.IsNone: false } copy || copy.Version == _sentCopies[i])
                continue;

            _sentCopies[i] = copy.Version;
            var update = new ComponentUpdate { Id = copy.Id.Value, Components = copy.Visible.Bytes };
            var writer = Begin(context, update.Size);
            update.Write(ref writer);
            Send(context, player.Client!, writer.Length);
        }
    }

    // The components of held entities come with their bodies, as far as they are visible.
    private static void AddMobilityAndHands(ReadOnlySpan<byte> block, Span<byte> buffer, ref int length)
    {
        Span<byte> stored = stackalloc byte[HeldEntity.PlayerBytes];
        Span<byte> shown = stackalloc byte[HeldEntity.PlayerBytes];
        foreach (var hand in (ReadOnlySpan<Hand>)[Hand.Left, Hand.Right])
            new HeldEntity(HeldEntity.In(block, hand, stored).Id, 0, 0, []).Write(shown, hand);
        (Mobility.In(block) with { Queued = default }).Write(shown, Mobility.SentAt);
        ComponentBlock.TrySet(buffer, ref length, 0, shown);
    }

    private static WireWriter Begin(TickContext context, int size)
    {
        var writer = new WireWriter(context.Output.Reserve(1 + size));
        writer.Byte((byte)MessageKind.ComponentUpdates);
        return writer;
    }

    private void Send(TickContext context, Client client, int length)
    {
        _credit.Spend(length);
        client.Feed.Structures?.Yield(length);
        context.Output.CommitClient(client.Connection, length, Delivery.Reliable);
    }
}
