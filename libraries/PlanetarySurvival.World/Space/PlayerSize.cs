namespace PlanetarySurvival.World.Space;

/// <summary>The upright capsule that a player occupies, for movement, rigid bodies and terrain edits alike.</summary>
internal static class PlayerSize
{
    public const double RadiusMetres = 0.4;
    public const double HeightMetres = 1.8;

    /// <summary>The height of the lower cap's centre above the feet.</summary>
    public const double FootMetres = RadiusMetres;

    /// <summary>The height of the upper cap's centre above the feet.</summary>
    public const double HeadMetres = HeightMetres - RadiusMetres;
}
