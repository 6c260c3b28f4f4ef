using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Bots.Behaviours;

/// <summary>
/// What a behaviour knows of the world: metres from the mean surface at the north pole, y up. Everything happens within 100 m of it, where up is up
/// for all.
/// </summary>
/// <param name="feet">Where the bot stands.</param>
/// <param name="inventory">What it carries.</param>
/// <param name="lumps">Bodies that it sees.</param>
/// <param name="progress">What it has learned.</param>
/// <param name="structures">Those around that it has built.</param>
/// <param name="ground">With all that was dug; null before the bot has come in.</param>
public readonly ref struct Surroundings(
    Vector3 feet, Inventory inventory = default, ReadOnlySpan<SeenLump> lumps = default, Progress progress = default,
    ReadOnlySpan<SeenStructure> structures = default, VoxelField? ground = null)
{
    private const float ShoulderMetres = 1.2f;
    private const float ReachMetres = 5;
    private const float BodyMetres = 1.8f;

    // Nobody is filled in: half a body's width, and what a surface between voxels may be off.
    private const float KeepOffMetres = 1.2f;

    // Nobody needs what bots make: they would carry more and more of it.
    private const uint PiecesMax = 10;

    /// <summary>Where the bot stands.</summary>
    public Vector3 Feet { get; } = feet;

    /// <summary>What it carries.</summary>
    public Inventory Inventory { get; } = inventory;

    /// <summary>Bodies that it sees.</summary>
    public ReadOnlySpan<SeenLump> Entities { get; } = lumps;

    /// <summary>Those around that it has built.</summary>
    public ReadOnlySpan<SeenStructure> Structures { get; } = structures;

    /// <summary>With all that was dug; null before the bot has come in.</summary>
    public VoxelField? Ground { get; } = ground;

    /// <summary>From where everything is counted that behaviours know.</summary>
    public static WorldPosition Pole(Planet planet) => new(0, planet.RadiusMetres * (long)WorldPosition.UnitsPerMetre, 0);

    /// <summary>A structure of that kind that the bot has built and reaches; 0 if there is none.</summary>
    public ulong Own(StructureKind kind)
    {
        foreach (var structure in Structures)
        {
            if (structure.Kind == kind.Item && Reaches(structure.Place))
                return structure.Id;
        }

        return 0;
    }

    /// <summary>Whether the bot can do something there.</summary>
    public bool Reaches(Vector3 place) => Vector3.Distance(Feet + Vector3.UnitY * ShoulderMetres, place) <= ReachMetres;

    /// <summary>The deed if the bot can do it from here, else none: it may have been pushed away from where it wanted to stand.</summary>
    public Deed IfPossible(in Deed deed)
    {
        if (!Reaches(deed.Place))
            return default;

        var nearest = Feet with { Y = Math.Clamp(deed.Place.Y, Feet.Y, Feet.Y + BodyMetres) };
        return deed.Kind == PlayerActionKind.Fill && Vector3.Distance(nearest, deed.Place) < deed.Metres + KeepOffMetres ? default : deed;
    }

    /// <summary>A technology that the bot can learn now, else a recipe that it can follow, beginning with a chosen one; else none.</summary>
    public Deed Craft(int first)
    {
        if (Learn() is { Kind: not PlayerActionKind.None } lesson)
            return lesson;

        var recipes = GameContent.Standard.Recipes;
        for (var i = 0; i < recipes.Count; i++)
        {
            var recipe = recipes[(first + i) % recipes.Count];
            if (Can(PlayerActionKind.Craft, recipe.Number, out var carried) && !IsTooMuch(carried))
                return new Deed(PlayerActionKind.Craft, Feet, Units: 1, Target: (ulong)recipe.Number);
        }

        return default;
    }

    /// <summary>What the bot has to learn or to make next if it wants to carry all this; none if it does, or cannot.</summary>
    public Deed Make(in Inventory wanted)
    {
        for (var i = Item.MaterialsMax; i < Inventory.ItemCount; i++)
        {
            if (Inventory[i] >= wanted[i])
                continue;

            var recipe = GameContent.Standard.Recipes.First(recipe => recipe.Gives[i] > 0);
            if (recipe.Technology is { } technology && !progress.Knows(technology.Number))
                return Learn();

            var times = (wanted[i] - Inventory[i] + recipe.Gives[i] - 1) / recipe.Gives[i];
            return new Deed(PlayerActionKind.Craft, Feet, Units: (int)Math.Min(times, byte.MaxValue), Target: (ulong)recipe.Number);
        }

        return default;
    }

    /// <summary>The materials that the bot lacks if it wants to carry all this.</summary>
    public MaterialAmounts Missing(in Inventory wanted)
    {
        var missing = new MaterialAmounts();
        for (byte i = 0; i < Inventory.ItemCount; i++)
        {
            var item = new Item(i);
            if (item.IsMaterial || wanted[i] > Inventory[i])
                GameContent.Standard.AddMaterials(ref missing, item, wanted[i] - (item.IsMaterial ? 0 : Inventory[i]));
        }

        for (var i = 0; i < MaterialAmounts.MaterialsMax; i++)
            missing[i] = Math.Max(0, missing[i] - Inventory[i]);
        return missing;
    }

    /// <summary>Builds a structure at a place, if the bot carries what that takes.</summary>
    public Deed Build(StructureKind kind, Vector3 place)
    {
        for (var i = 0; i < Inventory.ItemCount; i++)
        {
            if (Inventory[i] < kind.Takes[i])
                return default;
        }

        return new Deed(PlayerActionKind.Build, place, Target: kind.Item.Number);
    }

    /// <summary>Of which material the bot carries the most, and how many units.</summary>
    public (Material Material, uint Units) Most
    {
        get
        {
            var most = 0;
            for (var i = 1; i < Inventory.MaterialCount; i++)
                most = Inventory[i] > Inventory[most] ? i : most;
            return ((Material)most, Inventory[most]);
        }
    }

    private static bool IsTooMuch(ReadOnlySpan<uint> carried) => carried[Item.MaterialsMax..].ContainsAnyInRange(PiecesMax + 1, uint.MaxValue);

    private Deed Learn()
    {
        foreach (var technology in GameContent.Standard.Technologies)
        {
            if (Can(PlayerActionKind.Learn, technology.Number, out _))
                return new Deed(PlayerActionKind.Learn, Feet, Target: (ulong)technology.Number);
        }

        return default;
    }

    private bool Can(PlayerActionKind kind, int number, out Inventory carried)
    {
        (carried, var learned) = (Inventory, progress);
        var action = new PlayerAction(kind, Hand.Right, default, 1, 0, 0, 0, (ulong)number);
        return CraftRules.Apply(GameContent.Standard, action, ref carried, ref learned) == ActionRefusal.None;
    }
}

/// <summary>A body that lies, rolls or is carried about.</summary>
public readonly record struct SeenLump(ulong Id, Vector3 Place);

/// <summary>A structure; its kind is the number of one.</summary>
public readonly record struct SeenStructure(ulong Id, Item Kind, Vector3 Place);
