namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Makes a mesh's game servers run another program of <c>tests</c>.</summary>
internal static class ServerProgram
{
    public static void Use(IResourceCollection resources, string project)
    {
        var own = new DirectoryInfo(AppContext.BaseDirectory);
        var program = Testing.SourceRoot.Find("tests", project, "bin", own.Parent!.Name, own.Name, project);
        foreach (var server in resources.OfType<ProjectResource>()
            .Where(one => one.Name.StartsWith("game-server", StringComparison.Ordinal)))
            server.Annotations.OfType<ExecutableAnnotation>().Last().Command = program;
    }
}
