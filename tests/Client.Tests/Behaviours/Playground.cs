using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Tests.Behaviours;

/// <summary>The real planet around the north pole for some bots without a server: they walk, dig, fill, take and drop at once.</summary>
internal sealed class Playground
{
    private static readonly WorldPosition Pole = new(0, TestGameServer.Planet.RadiusMetres * (long)WorldPosition.UnitsPerMetre, 0);

    private readonly VoxelField _field = new(TestGameServer.Planet);
    private readonly ChunkId[] _changed = new ChunkId[TerrainBrush.ChunksMax];
    private readonly List<(SeenLump Seen, Material Material)> _lumps = [];
    private ulong _lastLump;

    public List<Player> Players { get; } = [];

    public int Entities => _lumps.Count;

    public Player Add(IBehaviour behaviour, Vector3 place)
    {
        var surface = TestGameServer.Planet.SpawnPlace(Stage.Player);
        var player = new Player(behaviour, (place with { Y = (surface.Y - Pole.Y) / (float)WorldPosition.UnitsPerMetre + 8 }));
        Players.Add(player);
        return player;
    }

    public void Dig(Vector3 place, float radius)
    {
        var amounts = default(MaterialAmounts);
        Assert.Equal(EditRefusal.None, TerrainEdits.Dig(_field, Ball(place, radius), 255, ref amounts, _changed).Refusal);
    }

    public void Run(double seconds, Action<Player>? look = null)
    {
        for (var tick = 0; tick < seconds * ProtocolLimits.TickRate; tick++)
        {
            foreach (var player in Players)
            {
                Step(player);
                look?.Invoke(player);
            }
        }
    }

    private void Step(Player player)
    {
        // Without its chunk, every read of a voxel evaluates the terrain noise again.
        var chunk = ChunkId.At(Place(player.Feet));
        if (!_field.Want(chunk))
            _field.Install(ChunkVoxels.Generate(_field.Planet, chunk));

        var lumps = _lumps.Select(lump => lump.Seen).ToArray();
        var wish = player.Behaviour.Next(new Surroundings(player.Feet, player.Inventory, lumps, player.Progress, player.Structures.ToArray(), _field));
        player.Wish = wish;
        PlayerStep.Apply(ref player.Body, ref player.Inventory, ref player.Progress, wish.Input, _field, Pole);
        if (wish.Deed.Kind != PlayerActionKind.None)
            Do(player, wish.Deed);
    }

    private void Do(Player player, in Deed deed)
    {
        player.Deeds.Add(deed);
        Assert.InRange(Vector3.Distance(player.Feet + new Vector3(0, 1.2f, 0), deed.Place), 0, 5.5);
        var (amounts, target) = (default(MaterialAmounts), deed.Target);
        switch (deed.Kind)
        {
            case PlayerActionKind.Dig:
                Assert.Equal(EditRefusal.None, TerrainEdits.Dig(_field, Ball(deed.Place, deed.Metres), 255, ref amounts, _changed).Refusal);
                for (var i = 0; i < Inventory.MaterialCount; i++)
                    player.Inventory[i] += (uint)amounts[i];
                player.Progress = player.Progress.Gain(Lessons.Digging((ulong)amounts.Total));
                break;
            case PlayerActionKind.Fill:
                var ball = Ball(deed.Place, deed.Metres);
                var (low, high) = (Place(player.Feet + new Vector3(0, 0.4f, 0)), Place(player.Feet + new Vector3(0, 1.4f, 0)));
                Assert.False(ball.WouldCover(low, high, 410), $"{player.Feet} would bury itself at {deed.Place}.");
                amounts[deed.Item.Number] = player.Inventory[deed.Item.Number];
                TerrainEdits.Fill(_field, ball, (Material)deed.Item.Number, 255, ref amounts, _changed);
                player.Inventory[deed.Item.Number] = (uint)amounts[deed.Item.Number];
                break;
            case PlayerActionKind.Take:
                var found = _lumps.FindIndex(lump => lump.Seen.Id == target);
                if (found < 0)
                    break;
                player.Inventory[(int)_lumps[found].Material] += Fighter.Units;
                _lumps.RemoveAt(found);
                break;
            case PlayerActionKind.Drop:
                player.Inventory[deed.Item.Number] -= (uint)deed.Units;
                _lumps.Add((new SeenLump(++_lastLump, deed.Place with { Y = player.Feet.Y }), (Material)deed.Item.Number));
                break;
            case PlayerActionKind.Trade:
                Assert.True(player.Inventory[deed.Item.Number] >= PlayerAction.UnitsPerSize);
                break;
            case PlayerActionKind.Build:
                Build(player, deed);
                break;
            case PlayerActionKind.Store or PlayerActionKind.Fetch or PlayerActionKind.Instruct:
                Assert.Contains(player.Structures, structure => structure.Id == target);
                break;
            case PlayerActionKind.Dismantle:
                var gone = player.Structures.Single(structure => structure.Id == target);
                player.Structures.Remove(gone);
                Give(player, GameContent.Standard.FindStructure(gone.Kind.Number)!.Takes, 1);
                break;
            default:
                var action = new PlayerAction(deed.Kind, Hand.Right, default, (byte)deed.Units, 0, 0, 0, deed.Target);
                Assert.Equal(ActionRefusal.None, CraftRules.Apply(GameContent.Standard, action, ref player.Inventory, ref player.Progress));
                break;
        }
    }

    private void Build(Player player, in Deed deed)
    {
        var kind = GameContent.Standard.FindStructure(deed.Target)!;
        Assert.True(GroundQueries.TryFloor(_field, Place(deed.Place), BuildRules.FloorMetresMax, out var floor));
        var body = BuildRules.Standing(kind, new BodyId(++_lastLump), floor, player.Wish.Input.Yaw);
        if (BuildRules.Check(_field, body) != ActionRefusal.None)
            return;

        player.Structures.Add(new SeenStructure(_lastLump, kind.Item, WorldPosition.FromMetres(body.X, body.Y, body.Z).RelativeTo(Pole)));
        Give(player, kind.Takes, -1);
    }

    private static void Give(Player player, in Inventory items, int sign)
    {
        for (var i = 0; i < Inventory.ItemCount; i++)
            player.Inventory[i] = checked((uint)(player.Inventory[i] + sign * (long)items[i]));
    }

    private static TerrainBrush Ball(Vector3 place, float radius)
    {
        Assert.True(TerrainBrush.TrySphere(Place(place), (int)(radius * WorldPosition.UnitsPerMetre), out var brush));
        return brush;
    }

    private static WorldPosition Place(Vector3 place) => WorldPosition.From(Pole, place);

    internal sealed class Player(IBehaviour behaviour, Vector3 place)
    {
        public PlayerBody Body = new() { Position = place };
        public Inventory Inventory;
        public Progress Progress;

        public List<SeenStructure> Structures { get; } = [];

        public IBehaviour Behaviour { get; } = behaviour;

        public Vector3 Feet => Body.Position;

        public Wish Wish { get; set; }

        public List<Deed> Deeds { get; } = [];
    }
}
