namespace PlanetarySurvival.Hosting.Watching;

/// <summary>The file that asks a service to stop on a system without signals.</summary>
internal sealed class StopRequest(string file) : IResourceAnnotation
{
    public static void AddTo(IResourceBuilder<ProjectResource> service, string dataFolder)
    {
        var file = Path.Combine(dataFolder, $"{service.Resource.Name}.stop-request");
        service.WithAnnotation(new StopRequest(file)).WithEnvironment("Process__StopFile", file).OnBeforeResourceStarted((_, _, _) =>
        {
            File.Delete(file);
            return Task.CompletedTask;
        });
    }

    public void Send() => File.WriteAllText(file, "");
}
