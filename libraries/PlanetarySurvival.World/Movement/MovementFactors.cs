namespace PlanetarySurvival.World.Movement;

/// <summary>By how many percent a game changes a player's speeds. The default multiplies by exactly 1.</summary>
internal readonly record struct MovementFactors(sbyte SpeedPercent, sbyte JumpPercent, sbyte JetpackPercent = 0)
{
    public double Speed => (100 + SpeedPercent) / 100.0;

    public double Jump => (100 + JumpPercent) / 100.0;

    public double Jetpack => (100 + JetpackPercent) / 100.0;

    public MovementFactors AtMostStandard =>
        new(Math.Min(SpeedPercent, default), Math.Min(JumpPercent, default), Math.Min(JetpackPercent, default));
}
