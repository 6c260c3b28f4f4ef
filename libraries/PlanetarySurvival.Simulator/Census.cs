using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>One consistent state of the whole world, with every player and entity exactly once: in the running mesh, or as a backup would have it.</summary>
public sealed class Census
{
    private const double GroundSearchMetres = GameContext.RangeMetresMax;

    private readonly GameDefinition? _game;
    private readonly Dictionary<PlayerId, WorldPosition> _places = [];

    internal Census(GameDefinition? game) => _game = game;

    /// <summary>All players, also those who are offline.</summary>
    public IEnumerable<PlayerId> Players => Carriers.Select(player => player.Id);

    /// <summary>The messages that have been sent, and have neither arrived nor expired. Timers count too.</summary>
    public int PendingMessages => Entities.Count(IsPending);

    /// <summary>All pieces.</summary>
    public IEnumerable<Piece> Pieces => Scenery.SelectMany(chunk => chunk.Pieces);

    /// <summary>The plants that have been harvested, or have given way to a building, and have not grown back.</summary>
    public IEnumerable<Plant> Stumps
    {
        get
        {
            var sites = new PlantSites(new VoxelField(ThinWorld.PlanetOf(_game), chunksMax: 1), [.. _game!.Content.Plants]);
            return Scenery.SelectMany(chunk => chunk.Stumps).Select(stump => sites.Find(stump.Plant)!);
        }
    }

    internal List<(PlayerId Id, Inventory Inventory, PlayerGameState Game)> Carriers { get; } = [];

    internal List<EntityRecord> Entities { get; } = [];

    /// <summary>What the players have received from the simulator's own shop.</summary>
    internal List<Stock> Grants { get; } = [];

    /// <summary>With their encoded edits.</summary>
    internal Dictionary<ChunkId, byte[]> EditedChunks { get; } = [];

    internal IEnumerable<Message> Messages => Entities.Where(IsPending).Select(entity => BodilessFormat.Read(entity).Content!.Value);

    private ChunkScenery[] Scenery => field ??=
    [
        .. EditedChunks.Values.Where(delta => !ChunkDelta.SceneryIn(delta).IsEmpty).Select(delta => new ChunkScenery(ChunkDelta.SceneryIn(delta))),
    ];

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
        return Messages.Where(message => message.Number == layout.Number).Select(message => Of(message.Payload, message.GameOffset));

        TMessage Of(Payload payload, int offset) => layout.Decode<TMessage>(payload.Bytes[offset..]);
    }

    /// <summary>
    /// Returns the units of an item that are carried, stored, held, sent, built into structures and pieces or lying about, less those
    /// that the simulator itself has granted by mail.
    /// </summary>
    public long Units(string item)
    {
        var id = _game!.Content.ItemNamed(item).Id;
        return Carriers.Sum(player => (long)new Stock(player.Inventory, player.Game.Bag)[id]) +
            Pieces.Sum(piece => (long)_game.Content.FindPiece(piece.Kind)!.Cost[id]) +
            Entities.Sum(entity => (long)entity.Items(_game.Content)[id]) - Grants.Sum(grant => (long)grant[id]);
    }

    /// <summary>Returns where a player's feet or an entity are; null if it does not exist, or is held.</summary>
    public WorldPosition? PlaceOf(EntityId id) => id.IsPlayer
        ? _places.TryGetValue(new PlayerId(id.Value), out var place) ? place : null
        : Entities.Find(entity => entity.Body.Id.Value == id.Value).Body.Place is var found && found != default ? found : null;

    /// <summary>
    /// Returns the highest ground with its edits at a place in metres from the north pole; null if there is none within 80 m of the natural
    /// ground.
    /// </summary>
    public Ground? GroundAt(double x, double z)
    {
        var natural = ThinWorld.Beside(x, z, _game);
        var field = new VoxelField(ThinWorld.PlanetOf(_game), chunksMax: 1);
        foreach (var (chunk, delta) in EditedChunks)
            field.LoadDelta(chunk, delta);
        if (!GroundQueries.TryFloor(field, Vertical.Above(natural, GroundSearchMetres), 2 * GroundSearchMetres, out var floor))
            return null;

        var material = GroundQueries.MaterialAt(field, Vertical.Above(floor, -ChunkId.VoxelMetres / 2));
        return Ground.On(field.Planet, floor, material);
    }

    /// <summary>Returns how far the ground at a place has been raised by edits, in metres. It is negative in a pit.</summary>
    public double? GroundRaisedMetres(double x, double z) =>
        GroundAt(x, z)?.Place.MetresFromCentre - ThinWorld.Beside(x, z, _game).MetresFromCentre;

    internal static bool IsPending(EntityRecord entity) => !entity.HasBody && BodilessFormat.Read(entity).Content is not null;

    internal void Add(PlayerId player, WorldPosition place, in Inventory inventory, PlayerExtension extension)
    {
        var state = PlayerGameState.Of(extension);
        Carriers.Add((player, inventory, state));
        _places[player] = place;
        Span<byte> buffer = stackalloc byte[HeldEntity.PlayerBytes];
        foreach (var hand in Enum.GetValues<Hand>())
        {
            var held = HeldEntity.In(state.Components, hand, buffer);
            if (_game?.TypeOf(held.Type) is { } type)
                Entities.Add(EntityRecord.Of(held, type, default));
        }
    }
}
