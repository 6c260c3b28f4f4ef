using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class LargeBaseTests
{
    [Fact]
    [Trait("Tier", "2")]
    public void A_base_beyond_a_border_is_shown_whole_from_100_m_on_a_narrow_link_and_so_is_its_end()
    {
        using var rig = new LinkRig(new GameDefinition(new InlineGame(game => game.Content(Town.Content))), servers: 2);
        Piece[] pieces = [.. Town.Base(Town.GridAt(GameRig.Planet, -100, 60))];
        var owner = rig.OwnerOf(pieces[0].Centre).Simulation;
        Change(pieces);
        var player = rig.Join(GameRig.Beside(36, 60), NetworkConditions.Named("narrow"));
        var (batches, shown) = (new SceneryBatches(player.Client), new Dictionary<ulong, int>());

        rig.RunUntil(() => Shown() == Town.PiecesPerBase, seconds: 10);
        Change([.. pieces.Select(piece => piece.Removed)]);
        rig.RunUntil(() => Shown() == 0, seconds: 10);

        Assert.NotEqual(owner.Context.Server, player.Client.Server);

        int Shown()
        {
            batches.Update();
            while (batches.TryTake(out var batch))
                shown[batch.Key] = batch.Instances.Length;
            return shown.Values.Sum();
        }

        // The neighbour is told as after a broken link.
        void Change(Piece[] changed)
        {
            foreach (var chunk in changed.GroupBy(piece => piece.Chunk))
            {
                new TerrainChanges().Apply(owner.Terrain.Field, chunk.Key, new ChunkScenery(chunk, []));
                owner.Terrain.Changed(chunk.Key, stamp: 1);
            }

            owner.PeerUp(rig.Servers[0].Name, rig.Servers[0].Incarnation);
        }
    }

    [Fact]
    public void After_a_failover_a_players_town_opens_in_one_tick()
    {
        var game = new GameDefinition(new InlineGame(game => game.Content(Town.Content)));
        var rig = new GameRig(game, chunks: Town.Rows(Town.Bases(GameRig.Planet, count: 30, 150, 150)));
        var region = rig.Join(GameRig.Beside(150, 150)).State.Region.Id;
        rig.Run(180);
        var map = rig.Replica.Context.Map;
        var view = map.Region(region)!;

        rig.Replica.MapChanged(new MeshView(
            map.Revision + 1, map.Servers, [new(region, 2, view.Replica, view.ReplicaIncarnation, null, default, false, true, false)]));
        rig.Run(1);

        Assert.True(rig.Replica.Regions.Of(region)!.Lifecycle.IsLoaded);
        Assert.InRange(rig.Replica.Terrain.Of(region).Count, 500, rig.Owner.Terrain.Of(region).Count);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void An_order_reaches_each_of_thousands_of_pieces_once_and_walking_among_them_allocates_nothing()
    {
        var grid = Town.GridAt(GameRig.Planet, 10, 10);
        var game = new GameDefinition(new InlineGame(game => game.Content(Town.Content)
            .OnAction<Blast>((c, _) => c.DamagePieces(grid.Origin, GameContext.PieceOrderMetresMax, 7, by: default))));
        var rig = new GameRig(game, chunks: Town.Rows(Town.Base(grid)));
        var player = rig.Join(grid.Out(new(0, 6.1f, 0)).ToWorld());

        Assert.Equal(ActionRefusal.None, player.Perform(new Blast()));
        rig.RunUntil(() => !rig.Messages.Any());

        var pieces = rig.Owner.Solids.Scenery!.PiecesNear(grid.Out(default), 80);
        Assert.Equal(Town.PiecesPerBase, pieces.Count);
        Assert.All(pieces, piece => Assert.Equal(piece.Centre.DistanceMetres(grid.Origin) <= 50 ? 7 : 0, piece.Damage));

        var allocating = 0;
        for (var tick = 0; tick < 1800; tick++)
        {
            player.Input = new PlayerInput(0, 60, (ushort)(tick * 512), 0, PlayerButtons.None);
            rig.Run(1);
            allocating += tick > 900 && rig.LastTick is { Bytes: > 0, HasCheckpointOrRequest: false } ? 1 : 0;
        }

        Assert.InRange(allocating, 0, 3);
    }

    [Action(1)]
    private record struct Blast;
}
