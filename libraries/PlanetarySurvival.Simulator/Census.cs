using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>One consistent state of the whole world, with every player and entity exactly once: in the running mesh, or as a backup would have it.</summary>
public sealed class Census
{
    private readonly GameDefinition? _game;

    internal Census(GameDefinition? game) => _game = game;

    /// <summary>All players, also those who are offline.</summary>
    public IEnumerable<PlayerId> Players => Carriers.Select(player => player.Id);

    /// <summary>The messages that have been sent, and have neither arrived nor expired.</summary>
    public int PendingMessages => Entities.Count(entity => entity is { IsMessage: true, IsOwed: false });

    internal List<(PlayerId Id, Inventory Inventory, PlayerGameState Game)> Carriers { get; } = [];

    internal List<EntityRecord> Entities { get; } = [];

    /// <summary>Returns a component of every player and entity that has it.</summary>
    public IEnumerable<(EntityId Id, TComponent Value)> All<TComponent>()
        where TComponent : unmanaged
    {
        var layout = _game!.LayoutOf<TComponent>(Layout.Roles.Component);
        var players = Carriers.Where(_ => _game.Players.Has(layout)).Select(player => ((EntityId)player.Id, Decode(player.Game.Components)));
        var entities = Entities.Where(entity => entity.TypeIn(_game)?.Has(layout) == true).Select(entity => ((EntityId)entity.Body.Id, Of(entity.Components)));
        return players.Concat(entities);

        TComponent Of(EntityComponents components) => Decode(components.Bytes);

        TComponent Decode(ReadOnlySpan<byte> block) => layout.Decode<TComponent>(ComponentBlock.Find(block, layout.Number));
    }

    /// <summary>Returns the pending messages of one type.</summary>
    public IEnumerable<TMessage> Pending<TMessage>()
        where TMessage : unmanaged
    {
        var layout = _game!.LayoutOf<TMessage>(Layout.Roles.Message);
        return Entities.Where(entity => entity.IsMessage && entity.Type == layout.Number).Select(entity => Of(entity.Components));

        TMessage Of(EntityComponents message) => layout.Decode<TMessage>(message.Bytes[Envelope.HeaderSize..]);
    }

    /// <summary>Returns the units of an item that are carried, stored, built into structures or lying about.</summary>
    public long Units(string item)
    {
        var id = _game!.Content.ItemNamed(item).Id;
        return Carriers.Sum(player => (long)new Stock(player.Inventory, player.Game.Bag)[id]) + Entities.Sum(entity => (long)entity.Items(_game.Content)[id]);
    }
}
