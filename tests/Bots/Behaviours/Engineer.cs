using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Bots.Behaviours;

/// <summary>
/// Sinks shafts where there is ore, learns to smelt, makes the parts of a factory and builds it. While it works, the engineer brings things, fetches others and
/// has the smelter make something else. Then it takes all of it apart and builds it elsewhere; what it has is enough for hours.
/// </summary>
public sealed class Engineer : IBehaviour
{
    private const float ShaftRadius = 1.25f;
    private const float ShaftMetresMax = 18;
    private const float BelowMetres = 0.6f;
    private const float ArrivedMetres = 0.8f;

    // Nobody could carry all the stone that comes out of a shaft. What is left down there is in nobody's way.
    private const uint UnitsMax = 2048;
    private const int UnitsLeft = 1536;

    // Of the voxels in a square of three around its middle, a shaft takes so many, and not all of them to the end.
    private const double ShareOfSquare = 0.5;

    private const int TicksOfDeed = ProtocolLimits.TickRate * 2 / 3;
    private const float EdgeMetres = 0.5f;
    private const int RefillTicks = 140;
    private const int JetTicks = 300;

    // The ground is gone a moment after the stroke.
    private const int TicksOfStroke = ProtocolLimits.TickRate / 2;
    private const int SinkTicksMax = 25 * ProtocolLimits.TickRate;
    private const int WorkTicks = 40 * ProtocolLimits.TickRate;

    // What does not come to an end by then is given up.
    private const int StepTicksMax = 60 * ProtocolLimits.TickRate;

    private static readonly Recipe[] _smelted = [.. GameContent.Standard.Recipes.Where(recipe => recipe.Name is "roll an iron plate" or "draw copper wire")];
    private static readonly Inventory _wanted = Wanted();

    private readonly Random _random;
    private readonly Legs _legs = new();
    private Site _site;
    private Material _sought;
    private float _surface;
    private float _height;
    private int _rested;
    private FactoryPlan? _plan;
    private Phase _phase;
    private int _ticks;
    private int _turn;

    /// <summary>The same seed, shown the same, wants the same.</summary>
    public Engineer(int seed) => _random = new Random(seed);

    private enum Phase
    {
        Prospect,
        Come,
        Sink,
        Climb,
        Make,
        Survey,
        Build,
        Work,
        TakeDown,
    }

    /// <inheritdoc/>
    public Wish Next(in Surroundings here)
    {
        _ticks++;
        return _phase switch
        {
            Phase.Prospect => Prospect(here),
            Phase.Come => Come(here),
            Phase.Sink => Sink(here),
            Phase.Climb => Climb(here),
            Phase.Make => Make(here),
            Phase.Survey => Survey(here),
            _ => BeAt(here, _plan!),
        };
    }

    /// <summary>Looks at one place in each tick.</summary>
    private Wish Prospect(in Surroundings here)
    {
        _site = Site.Choose(_random);
        var missing = here.Missing(_wanted);

        // What is rarer has the higher number, and on the way down to it there is some of everything else.
        _sought = (Material)Math.Max(0, ((ReadOnlySpan<long>)missing).LastIndexOfAnyExcept(0));
        if (missing.Total == 0)
            Begin(Phase.Make);
        else if (here.Ground is { } ground && Brings(ground, _site.Begin, _sought, missing[(int)_sought]))
            Begin(Phase.Come);

        return new Wish(Legs.Face(here.Feet, _site.Begin));
    }

    private Wish Come(in Surroundings here)
    {
        _surface = here.Feet.Y;
        if (_ticks > StepTicksMax)
            Begin(Phase.Prospect);
        else if (Legs.Distance(here.Feet, _site.Begin) < ArrivedMetres)
            Begin(Phase.Sink);
        return _legs.Go(here, _site.Begin);
    }

    /// <summary>Digs under its feet, falls, and digs again. In water that does not get it any deeper.</summary>
    private Wish Sink(in Surroundings here)
    {
        if (_ticks > SinkTicksMax || here.Feet.Y < _surface - ShaftMetresMax)
            Begin(Phase.Climb);

        var below = here.Feet - Vector3.UnitY * BelowMetres;
        var face = Legs.Face(here.Feet, here.Feet + _site.Ahead);
        (_rested, _height) = (here.Feet.Y < _height ? 0 : _rested + 1, here.Feet.Y);
        if (_rested < TicksOfStroke)
            return new Wish(face, Reach: below);

        _rested = 0;
        if (Leave(here) is { Kind: not PlayerActionKind.None } spare)
            return new Wish(face, spare, spare.Place);

        if (here.Missing(_wanted)[(int)_sought] == 0)
            Begin(Phase.Climb);
        return new Wish(face, new Deed(PlayerActionKind.Dig, below, ShaftRadius), below);
    }

    /// <summary>Straight up, and to the side only above the edge: under one the jetpack burns in vain. In between it fills up.</summary>
    private Wish Climb(in Surroundings here)
    {
        var isOut = here.Feet.Y > _surface + EdgeMetres;
        if (_ticks > StepTicksMax || (Legs.Distance(here.Feet, _site.Begin) > 2 * ShaftRadius && here.Feet.Y > _surface - EdgeMetres))
            Begin(Phase.Prospect);

        var jets = _ticks % (RefillTicks + JetTicks) > RefillTicks;
        return new Wish(Legs.Face(here.Feet, here.Feet + _site.Ahead) with
        {
            Forward = isOut ? sbyte.MaxValue : (sbyte)0,
            Buttons = jets ? PlayerButtons.Jetpack : PlayerButtons.None,
        });
    }

    private Wish Make(in Surroundings here)
    {
        if (_ticks % TicksOfDeed != 0)
            return new Wish(Legs.Face(here.Feet, here.Feet + _site.Ahead));

        var deed = Leave(here);
        if (deed == default)
            deed = here.Make(_wanted);
        if (deed == default)
            Begin(here.Missing(_wanted).Total == 0 ? Phase.Survey : Phase.Prospect);
        return new Wish(Legs.Face(here.Feet, here.Feet + _site.Ahead), deed);
    }

    private Deed Leave(in Surroundings here)
    {
        var (material, units) = here.Most;
        return units > UnitsMax
            ? new Deed(PlayerActionKind.Drop, here.Feet + _site.Ahead * 0.3f + Vector3.UnitY, Item: material, Units: UnitsLeft) : default;
    }

    /// <summary>Looks at one place in each tick.</summary>
    private Wish Survey(in Surroundings here)
    {
        _site = Site.Choose(_random);
        _plan = here.Ground is { } ground ? FactoryPlan.TryFit(ground, _site.Begin, _site.Ahead) : null;
        if (_plan is not null)
            Begin(Phase.Build);
        return new Wish(Legs.Face(here.Feet, _site.Begin));
    }

    /// <summary>Goes to where all of the factory is in reach, and does there what is next.</summary>
    private Wish BeAt(in Surroundings here, FactoryPlan plan)
    {
        if (_ticks > StepTicksMax)
            Begin(_phase == Phase.TakeDown ? Phase.Prospect : Phase.TakeDown);
        if (Legs.Distance(here.Feet, plan.Stand) > ArrivedMetres)
            return _legs.Go(here, plan.Stand);

        var wish = new Wish(Legs.Face(here.Feet, here.Feet + plan.Ahead));
        if (_ticks % TicksOfDeed != 0)
            return wish;

        var deed = _phase switch
        {
            Phase.Build => Build(here, plan),
            Phase.Work => Work(here),
            _ => TakeDown(here),
        };
        return wish with { Deed = deed, Reach = deed == default ? null : deed.Place };
    }

    private Deed Build(in Surroundings here, FactoryPlan plan)
    {
        foreach (var (kind, place) in plan.Parts)
        {
            if (here.Own(kind) == 0)
                return here.Build(kind, place);
        }

        Begin(Phase.Work);
        return default;
    }

    /// <summary>One thing after the other.</summary>
    private Deed Work(in Surroundings here)
    {
        if (_ticks > WorkTicks)
            Begin(Phase.TakeDown);

        var (generator, smelter, storage) = (Own(here, "generator"), Own(here, "smelter"), Own(here, "storage"));
        var recipe = _smelted[_turn / 8 % _smelted.Length];
        return (_turn++ % 8) switch
        {
            0 => Use(here, PlayerActionKind.Store, generator, FactoryPlan.Fuel, PlayerAction.UnitsPerSize),
            1 => Use(here, PlayerActionKind.Instruct, smelter, default, recipe.Number),
            2 => Use(here, PlayerActionKind.Store, smelter, First(recipe.Takes), PlayerAction.UnitsPerSize),
            3 => Use(here, PlayerActionKind.Store, storage, Material.Stone, PlayerAction.UnitsPerSize),
            4 => Use(here, PlayerActionKind.Store, storage, First(recipe.Gives), 1),
            5 => Use(here, PlayerActionKind.Fetch, storage, FactoryPlan.Ground, PlayerAction.UnitsPerSize),
            6 => Use(here, PlayerActionKind.Fetch, storage, First(recipe.Gives), 1),
            _ => Use(here, PlayerActionKind.Fetch, smelter, First(recipe.Gives), 4),
        };
    }

    private Deed TakeDown(in Surroundings here)
    {
        foreach (var structure in here.Structures)
        {
            if (here.Reaches(structure.Place))
                return new Deed(PlayerActionKind.Dismantle, structure.Place, Target: structure.Id);
        }

        Begin(Phase.Prospect);
        return default;
    }

    private static ulong Own(in Surroundings here, string kind) => here.Own(FactoryPlan.Kind(kind));

    private static Deed Use(in Surroundings here, PlayerActionKind kind, ulong structure, Item item, int units) =>
        structure == 0 ? default : new Deed(kind, here.Feet, Item: item, Units: units, Target: structure);

    private static Item First(in Inventory items)
    {
        var i = 0;
        while (items[i] == 0)
            i++;
        return new Item((byte)i);
    }

    /// <summary>All that a factory takes, fuel, and ore for the smelter.</summary>
    public static Inventory Wanted()
    {
        var wanted = FactoryPlan.Takes;
        foreach (var material in (ReadOnlySpan<Material>)[FactoryPlan.Fuel, Material.Iron, Material.Copper])
            wanted[(int)material] += 2 * PlayerAction.UnitsPerSize;
        return wanted;
    }

    /// <summary>Whether a shaft at a place would bring enough of a material.</summary>
    private static bool Brings(VoxelField ground, Vector3 place, Material material, long units)
    {
        const float voxelMetres = (float)ChunkId.VoxelMetres;
        var pole = Surroundings.Pole(ground.Planet);
        if (!GroundQueries.TryFloor(ground, WorldPosition.From(pole, place), FactoryPlan.ReliefMetres, out var floor))
            return false;

        // Most places have none of it in the middle, and are not looked at further.
        var (surface, found) = (floor.RelativeTo(pole), 0L);
        for (var column = 0; column < 9 && (column == 0 || found > 0); column++)
        {
            var top = surface + new Vector3((column + 1) % 3 - 1, 0, (column / 3 + 1) % 3 - 1) * voxelMetres;
            for (var depth = 0f; depth < ShaftMetresMax; depth += voxelMetres)
                found += GroundQueries.MaterialAt(ground, WorldPosition.From(pole, top - Vector3.UnitY * depth)) == material ? PlayerAction.UnitsPerSize : 0;
        }

        return found * ShareOfSquare >= units;
    }

    private void Begin(Phase phase) => (_phase, _ticks) = (phase, 0);
}
