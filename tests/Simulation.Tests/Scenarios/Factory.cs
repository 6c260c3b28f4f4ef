using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// What a player has built: a storage, a conveyor, a smelter, a conveyor and a storage in a row, and a generator and a power pole beside them. Iron goes in
/// on one side, and plates come out on the other.
/// </summary>
internal sealed class Factory
{
    private const uint UnitsPerSize = PlayerAction.UnitsPerSize;
    private static readonly GameContent Content = GameContent.Standard;

    // Metres ahead, as its owner looks, and to the right.
    private static readonly (string Kind, double Ahead, double Right)[] Plan =
    [
        ("storage", -6, 0), ("conveyor", -3.3, 0), ("smelter", 0, 0), ("conveyor", 3.3, 0), ("storage", 6, 0), ("generator", 0, 3.2), ("power pole", 2, 3.2),
    ];

    private readonly OneThreadMesh _mesh;
    private readonly BodyRecord[] _places;
    private readonly ulong[] _structures;

    public Factory(OneThreadMesh mesh, ulong owner)
    {
        (_mesh, Owner) = (mesh, mesh.Join(owner));
        Give();
        _places = Site(mesh.Acting().First().World.Field);
        _structures = [.. Plan.Select(Build)];

        var recipe = Content.Recipes.Single(recipe => recipe.Name == "roll an iron plate");
        Assert.Equal(ActionRefusal.None, Do("smelter", PlayerActionKind.Instruct, size: (byte)recipe.Number).Refusal);
        Assert.Equal(2 * UnitsPerSize, Do("generator", PlayerActionKind.Store, Material.Coal, 2).Spent);
    }

    public OneThreadClient Owner { get; }

    public Player Player => _mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == Owner.Id);

    /// <summary>Puts 64 times as many units of iron into the first storage.</summary>
    public void Put(byte size)
    {
        Give();
        Assert.Equal(size * UnitsPerSize, Do(0, PlayerActionKind.Store, Material.Iron, size).Spent);
    }

    /// <summary>Units of an item in the whole factory, as its owner finds them who comes by.</summary>
    public uint Units(Item item) => (uint)Enumerable.Range(0, Plan.Length).Sum(i => Do(i, PlayerActionKind.Store).Contents[item.Number]);

    /// <summary>Goes so far away that nobody is near.</summary>
    public void Leave() => Stand(_places[0] with { X = _places[0].X + 150 });

    public ActionAnswer Do(string kind, PlayerActionKind action, Item item = default, byte size = 0) =>
        Do(Array.FindIndex(Plan, part => part.Kind == kind), action, item, size);

    private ulong Build((string Kind, double Ahead, double Right) part, int index)
    {
        var answer = Do(index, PlayerActionKind.Build, target: Kind(part.Kind).Item.Number);
        Assert.True(answer.Refusal == ActionRefusal.None, $"{part.Kind}: {answer.Refusal}");
        return answer.Body;
    }

    private ActionAnswer Do(int part, PlayerActionKind kind, Item item = default, byte size = 0, ulong? target = null)
    {
        Stand(_places[part]);
        var way = AboveFoot(_places[part]).RelativeTo(Player.Place) * WorldPosition.UnitsPerMetre;
        return OneThreadCraftersTests.Do(_mesh, Owner, new PlayerAction(
            kind, Hand.Right, item, size, (short)way.X, (short)way.Y, (short)way.Z, target ?? _structures[part]));
    }

    /// <summary>Puts its owner beside a place.</summary>
    private void Stand(in BodyRecord place)
    {
        var player = Player;
        var beside = WorldPosition.FromMetres(place.X, place.Y + 1, place.Z).RelativeTo(player.Region.Origin) - Right(place) * 2.2f;
        player.Body = player.Body with { Position = beside, Velocity = default };
        _mesh.Run(60);
    }

    private void Give() => OneThreadCraftersTests.Give(
        _mesh, Owner, [.. Content.Items.Select(kind => (kind.Item, kind.Item.IsMaterial ? 255 * UnitsPerSize : 500))], new Progress(0, ulong.MaxValue));

    /// <summary>The nearest place where the ground bears all of it.</summary>
    private BodyRecord[] Site(VoxelField field)
    {
        var start = Player.Place;
        for (var i = 0; i < 1000; i++)
        {
            var middle = start with { X = (30 + i % 30 * 4) * WorldPosition.UnitsPerMetre, Z = (30 + i / 30 * 4) * WorldPosition.UnitsPerMetre };
            var site = Plan.Select(part => Place(field, middle, part)).ToArray();
            if (site.All(place => place is { } body && BuildRules.Check(field, body) == ActionRefusal.None))
                return [.. site.Select(place => place!.Value)];
        }

        throw new InvalidOperationException("The ground is nowhere even.");
    }

    private static BodyRecord? Place(VoxelField field, WorldPosition middle, (string Kind, double Ahead, double Right) part)
    {
        var body = BuildRules.Standing(Kind(part.Kind), new BodyId(1), middle, yaw: 0);
        var way = Vector3.Transform(Vector3.UnitZ, Rotation(body)) * (float)part.Ahead + Right(body) * (float)part.Right;
        var place = WorldPosition.FromMetres(body.X + way.X, body.Y + way.Y, body.Z + way.Z);
        return GroundQueries.TryFloor(field, place, 20, out var floor) ? BuildRules.Standing(Kind(part.Kind), new BodyId(1), floor, yaw: 0) : null;
    }

    /// <summary>So high that no stone on the ground is in the way of a hand.</summary>
    private static WorldPosition AboveFoot(in BodyRecord body)
    {
        var down = Vector3.Transform(-Vector3.UnitY, Rotation(body)) * (body.Shape.HalfY - 0.5f);
        return WorldPosition.FromMetres(body.X + down.X, body.Y + down.Y, body.Z + down.Z);
    }

    private static Vector3 Right(in BodyRecord body) => Vector3.Transform(Vector3.UnitX, Rotation(body));

    private static Quaternion Rotation(in BodyRecord body) => new(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W);

    private static StructureKind Kind(string name) => Content.Structures.Single(kind => kind.Name == name);
}
