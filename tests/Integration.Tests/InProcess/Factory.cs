using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>
/// A factory that a player has built around itself, as bots do: a miner digs soil, and a smelter makes plates of iron. What it has made at a moment follows
/// from when its machines began.
/// </summary>
internal sealed class Factory
{
    private const uint Iron = 32;
    private static readonly Recipe _plates = GameContent.Standard.Recipes.Single(recipe => recipe.Name == "roll an iron plate");
    private static readonly Item _plate = GameContent.Standard.Items.Single(kind => kind.Name == "iron plate").Item;

    private readonly Dictionary<string, BodyId> _structures = [];
    private Span _powered;
    private Span _smelts;

    private Factory(Vector3 ahead) => Ahead = ahead;

    /// <summary>Where nothing of it stands.</summary>
    public Vector3 Ahead { get; }

    /// <summary>Where its builder starts, with all it needs. No border is near: across one, power starts and stops a moment later.</summary>
    public static Spawn Site
    {
        get
        {
            var (terrain, takes) = (new VoxelField(Spawn.DefaultPlanet), FactoryPlan.Takes);
            takes[(int)Material.Coal] += PlayerAction.UnitsPerSize;
            takes[(int)Material.Iron] += PlayerAction.UnitsPerSize;
            var pole = Surroundings.Pole(terrain.Planet);
            var site = Enumerable.Range(60, 150).Select(step => Spawn.At(-step, -step))
                .First(spawn => spawn.Place.Y < pole.Y - 3 * WorldPosition.UnitsPerMetre && Fit(terrain, spawn.Place.RelativeTo(pole)) is not null);
            return site with { Carried = takes, Technologies = long.MaxValue };
        }
    }

    /// <summary>Builds it where the player stands and sets it going.</summary>
    public static async Task<Factory> BuildAsync(Walker walker)
    {
        var plan = walker.Read(client => Fit(client.Field!, client.Feet)!);
        var factory = new Factory(plan.Ahead);
        walker.Behaviour = _ => Legs.Face(default, plan.Ahead);
        foreach (var (kind, place) in plan.Parts)
            factory._structures[kind.Name] = new BodyId((await DoAsync(walker, client => client.Build(place, kind))).Answer.Body);

        await DoAsync(walker, client => client.Instruct(factory._structures["smelter"], _plates));
        (_, factory._powered) = await DoAsync(walker, client => client.Store(factory._structures["generator"], Material.Coal, PlayerAction.UnitsPerSize));
        (var stored, factory._smelts) = await DoAsync(
            walker, client => client.Store(factory._structures["smelter"], Material.Iron, PlayerAction.UnitsPerSize));
        Assert.Equal(Iron, stored.Spent);
        return factory;
    }

    /// <summary>Compares what is in it with what its machines had time for since they began, to the item.</summary>
    public async Task AssertWorkedOnAsync(Walker walker)
    {
        var (smelter, now) = await DoAsync(walker, client => client.Open(_structures["smelter"]));
        var made = smelter.Contents[_plate.Number];
        AssertCycles(made, "smelter", _smelts, now, Iron / _plates.Takes[(int)Material.Iron]);
        Assert.Equal(Iron, smelter.Contents[(int)Material.Iron] + made * _plates.Takes[(int)Material.Iron]);

        (var generator, now) = await DoAsync(walker, client => client.Open(_structures["generator"]));
        AssertCycles(PlayerAction.UnitsPerSize - generator.Contents[(int)Material.Coal], "generator", _powered, now);

        // Without the conveyor nothing is on its way from the one to the other.
        await DoAsync(walker, client => client.Dismantle(_structures["conveyor"]));
        (var miner, now) = await DoAsync(walker, client => client.Dismantle(_structures["miner"]));
        var (storage, _) = await DoAsync(walker, client => client.Open(_structures["storage"]));
        var soil = miner.Gained[(int)FactoryPlan.Ground] + storage.Contents[(int)FactoryPlan.Ground];
        Assert.Equal(0u, soil % PlayerAction.UnitsPerSize);
        AssertCycles(soil / PlayerAction.UnitsPerSize, "miner", _powered, now);
    }

    private static FactoryPlan? Fit(VoxelField field, Vector3 feet) => Enumerable.Range(0, 16)
        .Select(i => FactoryPlan.TryFit(field, feet, new Vector3(MathF.Sin(i * MathF.Tau / 16), 0, MathF.Cos(i * MathF.Tau / 16))))
        .FirstOrDefault(plan => plan is not null);

    private static void AssertCycles(uint cycles, string kind, Span begun, Span now, uint most = uint.MaxValue)
    {
        var seconds = FactoryPlan.Kind(kind).Machine!.Ticks / (double)Base.TicksPerSecond;
        var tick = TimeSpan.FromSeconds(1.0 / Base.TicksPerSecond);
        Assert.InRange(cycles, Math.Min(most, (uint)((now.From - begun.To - tick).TotalSeconds / seconds)),
            Math.Min(most, (uint)((now.To - begun.From + tick).TotalSeconds / seconds)));
    }

    /// <summary>Does something, which has to succeed, and says between which times that was.</summary>
    private static async Task<(ActionResult Answer, Span When)> DoAsync(Walker walker, Func<GameClient, uint> action)
    {
        var from = DateTimeOffset.UtcNow;
        var answer = await walker.DoAsync(action);
        Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (answer.Outcome, answer.Refusal));
        return (answer, new Span(from, DateTimeOffset.UtcNow));
    }

    private readonly record struct Span(DateTimeOffset From, DateTimeOffset To);
}
