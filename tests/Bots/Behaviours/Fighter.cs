using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Bots.Behaviours;

/// <summary>
/// Runs for the same lump as all other fighters, takes it if it is first, carries it about and drops it for the next round. When there is none, who
/// carries enough lays one down.
/// </summary>
public sealed class Fighter(int seed) : IBehaviour
{
    /// <summary>Where they fight, across a border.</summary>
    public static readonly Vector3 Arena = new(-4, 0, -28);

    /// <summary>How far from the middle a lump may lie to be fought for, metres.</summary>
    public const float RadiusMax = 18;

    /// <summary>Units in the lump.</summary>
    public const int Units = 64;

    private const float GrabMetres = 1.5f;
    private const float PitRadius = 1;
    private const int GrabEvery = 30;
    private const int CarryTicksMin = 4 * ProtocolLimits.TickRate;
    private const int CarryTicksMax = 10 * ProtocolLimits.TickRate;
    private const int PatienceTicksMin = 3 * ProtocolLimits.TickRate;
    private const int PatienceTicksMax = 12 * ProtocolLimits.TickRate;

    private readonly Random _random = new(seed);
    private readonly Legs _legs = new();
    private Vector3 _target = Arena;
    private ulong _wanted;
    private int _carryTicks;
    private int _patience;
    private int _ticks;

    /// <inheritdoc/>
    public Wish Next(in Surroundings here)
    {
        _ticks++;
        if (_carryTicks > 0)
            return Carry(here);

        if (Nearest(here.Entities) is { } lump)
            return Race(here, lump);

        // It was there a moment ago, and this bot had its hand on it.
        if (_wanted != 0 && Legs.Distance(here.Feet, _target) < GrabMetres)
            _carryTicks = _random.Next(CarryTicksMin, CarryTicksMax);
        _wanted = 0;
        return Wait(here);
    }

    private Wish Race(in Surroundings here, SeenLump lump)
    {
        _patience = _random.Next(PatienceTicksMin, PatienceTicksMax);
        (_wanted, _target) = (lump.Id, lump.Place);
        if (Vector3.Distance(here.Feet, lump.Place) > GrabMetres)
            return _legs.Go(here, lump.Place) with { Reach = Legs.Distance(here.Feet, lump.Place) < 4 ? lump.Place : null };

        var deed = _ticks % GrabEvery == 0 ? new Deed(PlayerActionKind.Take, lump.Place, Target: lump.Id) : default;
        return new Wish(Legs.Face(here.Feet, lump.Place), deed, lump.Place);
    }

    private Wish Carry(in Surroundings here)
    {
        if (_carryTicks % ProtocolLimits.TickRate == 0)
            _target = Somewhere();
        return --_carryTicks == 0 ? Drop(here) : _legs.Go(here, _target);
    }

    private Wish Wait(in Surroundings here)
    {
        if (Legs.Distance(here.Feet, Arena) > RadiusMax)
            return _legs.Go(here, Arena);

        if (--_patience > 0)
            return new Wish(Legs.Face(here.Feet, Arena), Gesture: true);

        _patience = _random.Next(PatienceTicksMin, PatienceTicksMax);
        return Drop(here);
    }

    private static Wish Drop(in Surroundings here)
    {
        var ahead = Vector3.Normalize(Arena - here.Feet + new Vector3(0, 0, 0.001f)) with { Y = 0 };
        var (material, units) = here.Most;
        if (units < Units)
        {
            var pit = here.Feet + ahead * 2 - Vector3.UnitY * 0.3f;
            return new Wish(Legs.Face(here.Feet, pit), new Deed(PlayerActionKind.Dig, pit, PitRadius), pit);
        }

        var place = here.Feet + ahead + Vector3.UnitY;
        return new Wish(Legs.Face(here.Feet, place), new Deed(PlayerActionKind.Drop, place, Item: material, Units: Units), place);
    }

    // Nearest to the middle, not to the bot: they all want the same.
    private static SeenLump? Nearest(ReadOnlySpan<SeenLump> lumps)
    {
        SeenLump? nearest = null;
        var distance = RadiusMax;
        foreach (var lump in lumps)
        {
            if (Legs.Distance(lump.Place, Arena) >= distance)
                continue;

            nearest = lump;
            distance = Legs.Distance(lump.Place, Arena);
        }

        return nearest;
    }

    private Vector3 Somewhere() =>
        Arena + new Vector3(2 * _random.NextSingle() - 1, 0, 2 * _random.NextSingle() - 1) * (RadiusMax / 2);
}
