using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.State;

/// <summary>What holds for the builds of all game servers together, as the leader has last told it (rule G7).</summary>
/// <param name="Level">The lowest level of the game API among them. Release 1.2 and earlier have level 0.</param>
/// <param name="Components">A bit for each component that the game has on any of them. Those of level 0 do not say.</param>
internal sealed record MeshBuilds(uint Level, byte[] Components)
{
    /// <summary>It knows timers, population, orders for structures, paths and the pushing of players.</summary>
    public const uint OwnLevel = 1;

    private const int ComponentBytes = 32;

    /// <summary>Until a leader has told more, any other server may be of an earlier release.</summary>
    public static readonly MeshBuilds Unknown = new(0, new byte[ComponentBytes]);

    public bool AreOfOwnLevel => Level >= OwnLevel;

    /// <summary>A mesh in which all servers run this build.</summary>
    public static MeshBuilds Of(GameDefinition? game)
    {
        var bits = new byte[ComponentBytes];
        foreach (var number in game?.ComponentNumbers ?? [])
            bits[number / 8] |= (byte)(1 << (number % 8));
        return new MeshBuilds(OwnLevel, bits);
    }

    public bool AnyHas(byte component) => (Components.ElementAtOrDefault(component / 8) >> (component % 8) & 1) != 0;
}
