using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>Brings a structure's machine network up to the present, before anything reads or changes what is in it.</summary>
internal sealed class StructureContents(MachineNetworks networks, BorderLinks links)
{
    /// <summary>The part that holds the structure; null if it cannot be used yet.</summary>
    public RunningBase? Prepare(OwnedRegion region, BodyId structure) =>
        networks.Of(region, structure) is { } part && networks.TryPrepare(part) && (!part.IsLinked || links.TryCatchUp(part)) ? part : null;
}
