namespace PlanetarySurvival.Hosting.Launch;

/// <summary>A project that was built together with the AppHost.</summary>
internal sealed class BuiltProject : IProjectMetadata
{
    /// <param name="builder">The application.</param>
    /// <param name="path">The project file: absolute, or relative to the AppHost's folder.</param>
    /// <exception cref="DistributedApplicationException">There is no such file.</exception>
    public BuiltProject(IDistributedApplicationBuilder builder, string path)
    {
        ProjectPath = Path.GetFullPath(path.Replace('\\', '/'), builder.AppHostDirectory);
        if (!File.Exists(ProjectPath))
            throw new DistributedApplicationException($"'{path}' is not a project file. Paths start at the AppHost's folder, {builder.AppHostDirectory}.");
    }

    public string ProjectPath { get; }

    public bool SuppressBuild => true;

    /// <summary>
    /// Adds it as Aspire's older kind of resource. With <c>AddDotnetProject</c>, each start would run MSBuild once for the mesh and once more for each
    /// process (docs/decisions.md#project-resources).
    /// </summary>
    public IResourceBuilder<ProjectResource> AddTo(IDistributedApplicationBuilder builder, string name) => builder
        .AddResource(new ProjectResource(name))
        .WithAnnotation(this)
        .WithProjectDefaults(new() { ExcludeLaunchProfile = true, ExcludeKestrelEndpoints = true });
}
