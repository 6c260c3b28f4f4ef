using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;

namespace PlanetarySurvival.Bots.Light;

/// <summary>
/// Runs to a circle around the north pole and walks along it, across a region boundary in each quarter. The circles of a crowd fill a disc evenly, and its
/// size gives each player the same number of others in view, however large the crowd is.
/// </summary>
public sealed class Orbit : IRoute
{
    /// <summary>Servers show a client the players within this distance.</summary>
    public const float ViewMetres = 150;

    /// <summary>The mean number of other players in view.</summary>
    public const int InView = 50;

    private const float StrideMetres = 15;
    private const float ArrivedMetres = 3;
    private const float SprintMetres = 8;
    private const float GoldenAngle = 2.39996323f;

    private readonly Legs _legs = new();
    private readonly float _radius;
    private readonly float _stride;
    private readonly bool _sprints;
    private float _angle;

    /// <summary>The orbit of one player, counted from 0, in a crowd of this size.</summary>
    public Orbit(int index, int crowd)
    {
        _radius = DiscMetres(crowd) * MathF.Sqrt((index + 0.5f) / crowd);
        _stride = (index % 2 == 0 ? 1 : -1) * Math.Min(StrideMetres / _radius, 1);
        _angle = index * GoldenAngle % MathF.Tau;
    }

    private Orbit(int index) =>
        (_radius, _stride, _angle, _sprints) = (SprintMetres, (index % 2 == 0 ? 1 : -1) * MathF.PI / 2, (index / 2 % 4 + 0.5f) * MathF.PI / 2, true);

    /// <summary>Whether the player has reached its circle.</summary>
    public bool IsReached { get; private set; }

    /// <summary>The next waypoint.</summary>
    public Vector3 Target => _radius * new Vector3(MathF.Cos(_angle), 0, MathF.Sin(_angle));

    /// <summary>A lap with one waypoint in each of the four regions at the pole, run at full speed.</summary>
    public static Orbit Sprint(int index) => new(index);

    /// <inheritdoc/>
    public Wish Next(in Surroundings here)
    {
        if (Legs.Distance(here.Feet, Target) < ArrivedMetres)
            (IsReached, _angle) = (true, (_angle + _stride) % MathF.Tau);
        return _legs.Go(here, Target, run: _sprints || !IsReached);
    }

    // In a disc of half the view distance all see each other, which is as much as a small crowd can.
    private static float DiscMetres(int crowd)
    {
        var radius = ViewMetres / 2;
        while ((crowd - 1) * ShareWithin(ViewMetres / radius) > InView)
            radius++;
        return radius;
    }

    // The probability that two random points of the unit disc are at most x apart (disc line picking).
    private static float ShareWithin(float x) =>
        1 + (2 * (x * x - 1) * MathF.Acos(x / 2) - x * (1 + x * x / 2) * MathF.Sqrt(1 - x * x / 4)) / MathF.PI;
}
