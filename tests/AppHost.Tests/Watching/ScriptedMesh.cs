using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Watching;

/// <summary>The AppHost's graph on the real orchestrator, with shell scripts in place of the programs, the database and the cache.</summary>
public sealed class ScriptedMesh : IAsyncLifetime
{
    // The file NAME.start runs after the start, NAME.stop on the stop signal.
    private const string Script = """
        trap '[ ! -e "$0.stop" ] || . "./$0.stop"; echo "$0" >>stopped; echo "$0 has saved"; exit 0' TERM INT
        echo $$ >>"$0.starts"
        [ ! -e "$0.start" ] || . "./$0.start"
        while :; do sleep 0.1; done
        """;

    public string Folder { get; } = Directory.CreateTempSubdirectory("apphost-tests-").FullName;

    /// <summary>The clock of a stop. No script is killed for being slow until a test advances it.</summary>
    public FakeTimeProvider Clock { get; } = new();

    public DistributedApplication Application { get => SystemPart.OnLinux(field); private set; } = null!;

    ValueTask IAsyncLifetime.InitializeAsync() => SystemPart.IsLinux ? InitializeAsync() : default;

    public async ValueTask InitializeAsync()
    {
        SystemPart.RequireLinux();
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--data", Folder, "--bots", "24", "--servers", "5", "--monitoring=false", "--Steam:AppId=480"]);
        builder.Services.AddLogging(logging => logging.ClearProviders());
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<GracefulStop>(services, Clock));
        var programs = builder.Resources.Where(resource => resource.HasAnnotationOfType<ExecutableAnnotation>()).OfType<IResourceWithArgs>()
            .Where(resource => !resource.Name.EndsWith("-rebuilder", StringComparison.Ordinal)).ToList();
        foreach (var program in programs)
        {
            var executable = program.Annotations.OfType<ExecutableAnnotation>().Last();
            (executable.Command, executable.WorkingDirectory) = ("sh", Folder);
            program.Annotations.OfType<HealthCheckAnnotation>().ToList().ForEach(check => program.Annotations.Remove(check));
            builder.CreateResourceBuilder(program).WithArgs(context =>
            {
                context.Args.Clear();
                Array.ForEach(["-c", Script, program.Name], context.Args.Add);
            });
        }

        Application = await builder.BuildAsync();
        await Application.StartAsync();
        foreach (var program in programs)
            await UntilStartedAsync(program.Name, 1);
    }

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(Folder, file), text);

    public string[] Lines(string file) => File.Exists(Path.Combine(Folder, file)) ? File.ReadAllLines(Path.Combine(Folder, file)) : [];

    /// <summary>Waits for the resource's n-th process, and returns the snapshot that shows it running.</summary>
    public async Task<CustomResourceSnapshot> UntilStartedAsync(string name, int n)
    {
        SystemPart.RequireLinux();
        await Wait.UntilAsync(() => Lines($"{name}.starts").Length >= n, $"start {n} of {name}");
        return await UntilAsync(
            name, now => now.State?.Text == KnownResourceStates.Running && $"{ResourceProcess.IdOf(now)}" == Lines($"{name}.starts")[n - 1]);
    }

    public async Task<CustomResourceSnapshot> UntilAsync(string name, Func<CustomResourceSnapshot, bool> condition) =>
        (await Application.ResourceNotifications.WaitForResourceAsync(name, update => condition(update.Snapshot)).WaitAsync(Wait.Limit)).Snapshot;

    public async Task CommandAsync(string name, string command)
    {
        var result = await Application.ResourceCommands.ExecuteCommandAsync(name, command);
        Assert.True(result.Success, result.Message);
    }

    public static bool Lives(CustomResourceSnapshot snapshot) => Process.GetProcesses().Any(process => process.Id == ResourceProcess.IdOf(snapshot));

    public async ValueTask DisposeAsync()
    {
        if (SystemPart.IsLinux && Application is not null)
        {
            var stop = Application.StopAsync();
            await Wait.UntilAsync(
                () =>
                {
                    Clock.Advance(TimeSpan.FromSeconds(1));
                    return stop.IsCompleted;
                },
                "the mesh has stopped");
            await stop;
            await Application.DisposeAsync();
            await DataFolder.UntilReleasedAsync(Folder);
        }

        Directory.Delete(Folder, recursive: true);
    }
}
