using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>A player who knows every technology, carries plenty of everything, and steps beside what it works on. Places are metres from the pole.</summary>
internal sealed class Settler
{
    private readonly Scenario _mesh;

    public Settler(Scenario mesh, ulong id)
    {
        _mesh = mesh;
        Client = mesh.Join(id);
        Client.Trades = true;
        Refill();
    }

    public ScriptedPlayer Client { get; }

    public PlayerId Id => Client.Id;

    public Player Player => _mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == Id && !player.IsFrozen);

    public static StructureKind Kind(string name) => GameContent.Standard.Structures.Single(kind => kind.Name == name);

    public static Item Item(string name) => GameContent.Standard.Items.Single(kind => kind.Name == name).Item;

    public static WorldPosition Ground(Scenario mesh, double x, double z) =>
        GroundQueries.TryFloor(mesh.Acting().First().World.Terrain.Field, WorldPosition.FromMetres(x, 8020, z), 100, out var floor)
            ? floor
            : throw new InvalidOperationException($"There is no ground at {x}, {z}.");

    /// <summary>The first of the places <paramref name="at"/>(0), (1), … around which the ground bears all of a plan.</summary>
    public static (double X, double Z) Site(
        Scenario mesh, Func<int, (double X, double Z)> at, params (string Kind, double X, double Z)[] plan) =>
        Enumerable.Range(0, 1000).Select(at).First(middle => plan.All(part => BuildRules.Check(
            mesh.Acting().First().World.Terrain.Field,
            BuildRules.Standing(Kind(part.Kind), new BodyId(1), Ground(mesh, middle.X + part.X, middle.Z + part.Z), yaw: 0)) == ActionRefusal.None));

    public void Refill() => Give([.. GameContent.Standard.Items.Select(
        kind => (kind.Item, kind.Item.IsMaterial ? 1024u : kind.Name is "brick" or "glass" or "iron plate" or "copper wire" ? 150u : 0))]);

    public void Give(params (Item Item, uint Units)[] items) => CraftersTests.Give(_mesh, Client, items, new Progress(0, ulong.MaxValue));

    public void Stand(double x, double z)
    {
        var player = Player;
        player.Body = player.Body with { Position = Ground(_mesh, x, z).RelativeTo(player.Region.Origin) + new Vector3(0, 0.2f, 0), Velocity = default };
        _mesh.Run(60);
    }

    /// <summary>Builds from the side. A conveyor carries towards greater z.</summary>
    public ActionAnswer TryBuild(string kind, double x, double z)
    {
        Stand(x - Kind(kind).Shape.HalfX - 1.3, z);
        return At(PlayerActionKind.Build, Ground(_mesh, x, z).Offset(0, 400, 0), target: Kind(kind).Item.Number);
    }

    public ulong Build(string kind, double x, double z)
    {
        var answer = TryBuild(kind, x, z);
        Assert.True(answer.Refusal == ActionRefusal.None, $"{_mesh.At}: {kind}: {answer.Refusal}");
        return answer.Body;
    }

    /// <summary>Steps beside a structure and uses it.</summary>
    public ActionAnswer Use(ulong structure, PlayerActionKind kind, Item item = default, byte size = 0)
    {
        var body = _mesh.AllLumps().First(lump => lump.Body.Id.Value == structure).Body;
        Stand(body.X - body.Shape.HalfX - 1.3, body.Z);
        return Do(kind, structure, item, size);
    }

    public uint Units(ulong structure, Item item) => Use(structure, PlayerActionKind.Store).Contents[item.Number];

    /// <summary>Acts on a body from where it stands.</summary>
    public ActionAnswer Do(PlayerActionKind kind, ulong target, Item item = default, byte size = 0) => At(kind, Player.Place, item, size, target);

    /// <summary>Repeats the action as the SDK does.</summary>
    public ActionAnswer At(PlayerActionKind kind, WorldPosition place, Item item = default, byte size = 0, ulong target = 0)
    {
        for (var attempt = 1; ; attempt++)
        {
            var way = place.RelativeTo(Player.Place) * WorldPosition.UnitsPerMetre;
            var answer = CraftersTests.Do(
                _mesh, Client, new PlayerAction(kind, Hand.Right, item, size, (short)way.X, (short)way.Y, (short)way.Z, target));
            if (answer.Refusal is not (ActionRefusal.Elsewhere or ActionRefusal.TooSoon) || attempt == 8)
                return answer;
        }
    }
}
