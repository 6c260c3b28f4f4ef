using System.Xml.Linq;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks;

/// <summary>The programs of another build.</summary>
internal static class Checkout
{
    /// <summary>The projects of a mesh's programs. A mesh must run all of them from one release.</summary>
    public static readonly string[] Services = ["MeshCoordinator", "GameServer", "Gateway"];

    /// <summary>The executable of a project, built in Release for the .NET of that checkout.</summary>
    public static string ProgramOf(string checkout, string project)
    {
        var framework = XDocument.Load(Path.Combine(checkout, "Directory.Build.props")).Descendants("TargetFramework").First().Value;
        return Path.GetFullPath(Path.Combine(checkout, project, "bin/Release", framework, Path.GetFileName(project)));
    }

    /// <summary>Says what to build if one of the projects is not built.</summary>
    public static bool HasBuilt(string checkout, IEnumerable<string> projects)
    {
        var missing = projects.FirstOrDefault(project => !File.Exists(ProgramOf(checkout, project)));
        if (missing is not null)
            Console.Error.WriteLine($"{missing} is not built in {checkout}. Run 'dotnet build {missing} -c Release' there.");
        return missing is null;
    }

    /// <summary>Starts a mesh whose <see cref="Services"/> are those of a checkout, and waits until they are ready.</summary>
    public static async Task<RunningMesh> StartAsync(string checkout, int servers)
    {
        List<string> services = [];
        var mesh = await RunningMesh.StartAsync(servers, configure: resources =>
        {
            foreach (var (name, project, executable) in ServicesIn(resources))
            {
                executable.Command = ProgramOf(checkout, project);
                services.Add(name);

                // The AppHost's check asks for a path that release 1.3 does not have.
                var annotations = resources.Single(resource => resource.Name == name).Annotations;
                annotations.OfType<HealthCheckAnnotation>().ToList().ForEach(check => annotations.Remove(check));
            }
        });
        try
        {
            foreach (var service in services)
                await mesh.UntilReadyAsync(service, TimeSpan.FromMinutes(2));
            return mesh;
        }
        catch
        {
            await mesh.DisposeAsync();
            throw;
        }
    }

    /// <summary>The resources that run one of <see cref="Services"/>, each with its project and its command.</summary>
    public static IEnumerable<(string Resource, string Project, ExecutableAnnotation Executable)> ServicesIn(IResourceCollection all) =>
        from resource in all.OfType<ProjectResource>()
        let executable = resource.Annotations.OfType<ExecutableAnnotation>().Last()
        let project = Path.GetFileName(executable.Command)
        where Services.Contains(project)
        select (resource.Name, project, executable);
}
