using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Simulator;

/// <summary>A bug that ends each server which runs a certain region or player, from a certain stage of the tick on.</summary>
/// <param name="Part">Null for any player.</param>
/// <param name="Effect">How the server ends.</param>
/// <param name="Stage">The first stage.</param>
internal sealed record Poison(WorldPart? Part, FaultKind Effect, int Stage = 5)
{
    public void Check(Simulation.Simulation world)
    {
        var place = world.Context.Trail.Place;
        if (place.Stage >= Stage && (Part is null ? place.Player != 0 : place.Player == Part.Player.Value) &&
            RegionId.TryUnpack(place.Region, out var region) && world.Regions.Of(region) is { IsAuthoritative: true } &&
            (Part is not { Region.IsNone: false } || Part.Region.Overlaps(region)))
            throw new StrikeException(Effect);
    }

    public sealed class StrikeException(FaultKind effect) : Exception
    {
        public FaultKind Effect => effect;
    }
}
