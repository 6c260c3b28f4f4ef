using PlanetarySurvival.Client;
using PlanetarySurvival.FaultyServer;
using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Runs a mesh's game servers as <c>FaultyServer</c>. Each starts through a link, which a test points to another build.</summary>
internal sealed class FaultyBuilds : IDisposable
{
    private static readonly string Good = AppContext.BaseDirectory.Replace("Integration.Tests", "FaultyServer");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("planetary-builds-");

    /// <summary>See <see cref="FaultyGame.Variable"/>.</summary>
    public DirectoryInfo Lives => _folder.CreateSubdirectory("lives");

    public static async Task<Walker> EnterAsync(MeshApplication mesh, string name, Spawn spawn)
    {
        var walker = await Walker.EnterAsync(mesh, name, spawn: spawn, game: GameDefinition.Of<FaultyGame>());
        walker.Behaviour = _ => default;
        return walker;
    }

    /// <summary>Waits until an input that is made from now on is acknowledged.</summary>
    public static async Task PlaysOnAsync(Walker walker)
    {
        var made = walker.Read(client => client.Statistics.InputsMade);
        await walker.UntilAsync(client => client.State == ClientState.Playing && client.Statistics.InputsSafe > made, "is acknowledged");
    }

    public void Use(IDistributedApplicationTestingBuilder builder)
    {
        foreach (var server in builder.Resources.OfType<ProjectResource>().Where(one => one.Name.StartsWith("game-server")))
        {
            Link(server.Name, Good);
            server.Annotations.OfType<ExecutableAnnotation>().Last().Command = Path.Combine(_folder.FullName, server.Name, "FaultyServer");
            builder.CreateResourceBuilder(server).WithEnvironment(FaultyGame.Variable, Lives.FullName);
        }
    }

    /// <summary>Chooses the build of a server's next start.</summary>
    public async Task ChooseAsync(string server, bool isBad)
    {
        var bad = Path.Combine(_folder.FullName, "bad");
        if (isBad && !Directory.Exists(bad))
        {
            await ChildProcess.RunAsync("/", ["cp", "-rL", Good, bad]);
            File.Copy(Path.Combine(bad, "FaultyServer.dll"), Path.Combine(bad, FaultyGame.BadBuildFile));
        }

        Link(server, isBad ? bad : Good);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private void Link(string server, string build)
    {
        File.Delete(Path.Combine(_folder.FullName, server));
        Directory.CreateSymbolicLink(Path.Combine(_folder.FullName, server), build);
    }
}
