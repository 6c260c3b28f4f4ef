using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;

namespace PlanetarySurvival.Bots.Light;

/// <summary>Runs to a square of 100 m, and then walks from one random point of it to the next, at 1.4 to 4 m/s.</summary>
/// <param name="middleMetres">From the north pole to the middle of the square, along both x and z.</param>
/// <param name="seed">Of its points and speeds.</param>
public sealed class Stroll(float middleMetres, int seed) : IRoute
{
    private const float EdgeMetres = 100;
    private const float ArrivedMetres = 2;

    private readonly Legs _legs = new();
    private readonly Random _random = new(seed);
    private Vector3? _target;
    private sbyte _forward;

    /// <inheritdoc/>
    public bool IsReached { get; private set; }

    /// <inheritdoc/>
    public Wish Next(in Surroundings here)
    {
        if (_target is not { } target || Legs.Distance(here.Feet, target) < ArrivedMetres)
        {
            IsReached = _target is not null;
            _target = target = new Vector3(Coordinate(), 0, Coordinate());
            _forward = (sbyte)_random.Next(45, 128);
        }

        var wish = _legs.Go(here, target, run: !IsReached);
        return IsReached ? wish with { Input = wish.Input with { Forward = _forward } } : wish;
    }

    private float Coordinate() => middleMetres + EdgeMetres * (_random.NextSingle() - 0.5f);
}
