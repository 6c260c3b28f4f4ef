using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>A region, player or handler that no server may run (rule F3).</summary>
/// <param name="Part">Which.</param>
/// <param name="Detail">Why, for operators.</param>
internal sealed record Isolation(WorldPart Part, string Detail)
{
    /// <summary>The detail of a region or player that an operator has isolated. It is stored, so it must not change.</summary>
    public const string Ordered = "An operator has isolated it.";

    /// <summary>Whether the mesh has decided it, and so tries it again. What an operator has ordered stays.</summary>
    public bool IsAutomatic => Part.Handler.Length == 0 && Detail != Ordered;

    public bool Covers(RegionId region) => !Part.Region.IsNone && Part.Region.Overlaps(region);
}

/// <summary>Exactly one of the three is set.</summary>
internal sealed record WorldPart(RegionId Region = default, PlayerId Player = default, string Handler = "")
{
    public string Kind => !Region.IsNone ? "region" : !Player.IsNone ? "player" : "handler";

    public string Name => !Region.IsNone ? Region.ToString() : !Player.IsNone ? Player.ToString() : Handler;

    public override string ToString() => $"{Kind} {Name}";
}
