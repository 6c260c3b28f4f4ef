using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// What a player has built: a storage, a conveyor, a smelter, a conveyor and a storage in a row along z, and a generator and a power pole beside them. Iron
/// goes in on one side, and plates come out on the other.
/// </summary>
internal sealed class Factory
{
    private const uint UnitsPerSize = PlayerAction.UnitsPerSize;

    private static readonly (string Kind, double X, double Z)[] Plan =
    [
        ("storage", 0, -6), ("conveyor", 0, -3.3), ("smelter", 0, 0), ("conveyor", 0, 3.3), ("storage", 0, 6), ("generator", 4.5, 0), ("power pole", 4.5, 2),
    ];

    private readonly (double X, double Z) _middle;
    private readonly ulong[] _structures;

    /// <param name="mesh">Where it is built.</param>
    /// <param name="sites">The places that are tried for the smelter, in turn.</param>
    public Factory(Scenario mesh, Func<int, (double X, double Z)> sites)
    {
        Owner = new Settler(mesh, 1);
        _middle = Settler.Site(mesh, sites, Plan);
        _structures = [.. Plan.Select(part => Owner.Build(part.Kind, _middle.X + part.X, _middle.Z + part.Z))];
        var recipe = GameContent.Standard.Recipes.Single(recipe => recipe.Name == "roll an iron plate");
        Assert.Equal(ActionRefusal.None, Owner.Use(_structures[2], PlayerActionKind.Instruct, size: (byte)recipe.Number).Refusal);
        Assert.Equal(2 * UnitsPerSize, Owner.Use(_structures[5], PlayerActionKind.Store, Material.Coal, 2).Spent);
    }

    public Settler Owner { get; }

    public ulong Smelter => _structures[2];

    public ulong Generator => _structures[5];

    /// <summary>Puts 64 times as many units of iron into the first storage.</summary>
    public void Put(byte size)
    {
        Owner.Give((Material.Iron, size * UnitsPerSize));
        Assert.Equal(size * UnitsPerSize, Owner.Use(_structures[0], PlayerActionKind.Store, Material.Iron, size).Spent);
    }

    /// <summary>Units of an item in the whole factory, as its owner finds them who comes by.</summary>
    public uint Units(Item item) => (uint)_structures[..5].Sum(structure => Owner.Units(structure, item));

    /// <summary>Goes so far away that nobody is near.</summary>
    public void Leave() => Owner.Stand(_middle.X + 120, _middle.Z + 120);

    /// <summary>Comes back, and touches nothing.</summary>
    public void Return() => Owner.Stand(_middle.X - 3, _middle.Z);
}
