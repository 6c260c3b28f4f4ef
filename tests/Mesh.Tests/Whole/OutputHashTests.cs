using PlanetarySurvival.Mesh_Tests.Games;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// Guards a change that only moves code. The first run records the output of 200 seeds and the cookbook in
/// <c>artifacts/output-hashes.txt</c>, and later runs must match it. Delete that file after a deliberate change.
/// </summary>
[Trait("Tier", "2")]
[Trait("Run", "Soak")]
public sealed class OutputHashTests
{
    [Fact]
    public void The_servers_send_and_save_the_recorded_bytes()
    {
        var runs = Enumerable.Range(1, 200).Select(seed => (Seed: seed, Scene: (string?)null))
            .Concat(from scene in CookbookScenes.Names from seed in Enumerable.Range(1, 3) select (seed, (string?)scene));
        var lines = runs.AsParallel().AsOrdered().Select(run => $"{run} {Hash(run.Item1, run.Item2)}").ToArray();

        var path = Path.Combine(Directory.CreateDirectory(Path.Combine(SourceRoot.Find(), "artifacts")).FullName, "output-hashes.txt");
        if (!File.Exists(path))
            File.WriteAllLines(path, lines);
        Assert.Empty(lines.Except(File.ReadLines(path)));
    }

    private static string Hash(int seed, string? scene) =>
        Swarm.Run(seed, Rule.None, out var mesh, game: scene is null ? null : CookbookScenes.Simulator(scene)) ?? $"{mesh.OutputHash.Value:x8}";
}
