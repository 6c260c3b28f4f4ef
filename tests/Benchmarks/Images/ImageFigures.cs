using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Images;

/// <summary>Each image of <c>./build images</c> takes the place of its program in a mesh, as its own user on a read-only root. Needs no engine.</summary>
internal static class ImageFigures
{
    private const int Starts = 3;

    // Run in the unpacked image, with mounts of its own: the program's data, the user, the working folder, the command.
    private const string Enter = """
        data=$1 user=$2 folder=$3 root=$PWD; shift 3
        mkdir -p dev proc tmp "$data" && chown -R "$user" "$data"
        mount --bind -o ro "$root" "$root"
        mount --rbind /dev "$root/dev"
        mount -t proc proc "$root/proc"
        mount -t tmpfs tmp "$root/tmp"
        mount --bind --mkdir "$data" "$root$data"
        exec unshare --root="$root" --wd="$folder" --setuid="$user" --setgid="$user" "$@"
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Warming = TimeSpan.FromSeconds(20);

    private static readonly (string Image, string? Resource)[] Programs =
        [("game-server", "game-server-2"), ("mesh-coordinator", "mesh-coordinator-2"), ("gateway", "gateway"), ("ops", null)];

    public static async Task<int> RunAsync()
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess || !Programs.All(program => ArchiveOf(program.Image).Exists))
        {
            Console.Error.WriteLine("This benchmark needs root on Linux, and the images that ./build images TAG writes to artifacts/images.");
            return 1;
        }

        await using var mesh = await RunningMesh.StartAsync();
        await Task.Delay(Warming);
        foreach (var (name, resource) in Programs)
        {
            var root = Directory.CreateDirectory(Path.Combine(mesh.Folder, name, "root")).FullName;
            var image = await UnpackAsync(ArchiveOf(name), root);
            var data = Path.Combine(mesh.Folder, "world", resource ?? name);
            string[] command = ["unshare", "--mount", "sh", "-ec", Enter, "enter", data, image.User, image.WorkingDir, .. image.Entrypoint];
            var seconds = new List<double>();
            for (var i = 0; i < Starts; i++)
                seconds.Add((await (resource is null ? HelpAsync(root, command) : ReplaceAsync(mesh, resource, root, command))).TotalSeconds);

            Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
                {name}: {ArchiveOf(name).Length / 1e6:0} MB, ready after {seconds.Order().ElementAt(Starts / 2):0.0} s as user {image.User}
                  labels: {string.Join(", ", image.Labels.Keys).Replace("org.opencontainers.", "", StringComparison.Ordinal)}
                """));
            if (resource is not null)
                await mesh.App.ResourceCommands.ExecuteCommandAsync(resource, KnownResourceCommands.StartCommand);
            await Task.Delay(Warming);
        }

        return 0;
    }

    private static FileInfo ArchiveOf(string image) => new(Path.Combine("artifacts", "images", $"{image}.tar.gz"));

    private static async Task<ImageSettings> UnpackAsync(FileInfo archive, string root)
    {
        var parts = Path.GetDirectoryName(root)!;
        await ChildProcess.RunAsync(parts, ["tar", "-xf", archive.FullName]);
        var manifest = Read("manifest.json")[0];
        foreach (var layer in manifest.GetProperty("Layers").EnumerateArray())
            await ChildProcess.RunAsync(parts, ["tar", "-xf", layer.GetString()!, "-C", root]);
        return Read(manifest.GetProperty("Config").GetString()!).GetProperty("config").Deserialize<ImageSettings>()!;

        JsonElement Read(string file) => JsonElement.Parse(File.ReadAllText(Path.Combine(parts, file)));
    }

    private static async Task<TimeSpan> HelpAsync(string root, string[] command)
    {
        var time = Stopwatch.StartNew();
        await ChildProcess.RunAsync(root, [.. command, "--help"]);
        return time.Elapsed;
    }

    /// <summary>The time until <c>/ready</c> says so. Throws if it does not end well when it is told to.</summary>
    private static async Task<TimeSpan> ReplaceAsync(RunningMesh mesh, string resource, string root, string[] command)
    {
        mesh.App.ResourceNotifications.TryGetCurrentState(resource, out var state);
        var settings = state!.Snapshot.EnvironmentVariables.ToDictionary(variable => variable.Name, variable => variable.Value ?? "");
        settings.Remove("Mesh__Incarnation"); // Each start is a new one.
        await mesh.App.ResourceCommands.ExecuteCommandAsync(resource, KnownResourceCommands.StopCommand);
        using var probe = mesh.App.CreateHttpClient(resource, "http");
        await Wait.UntilAsync(async () => !await Probe.IsReadyAsync(probe, "/ready"), $"{resource} has stopped", Patience);

        var time = Stopwatch.StartNew();
        await using var process = ChildProcess.Start(root, command, settings);
        await Wait.UntilAsync(async () => process.HasExited || await Probe.IsReadyAsync(probe, "/ready"), $"{resource} is ready", Patience);
        time.Stop();
        await process.TerminateAsync(Patience);
        return process.ExitCode == 0 ? time.Elapsed : throw new InvalidOperationException(process.Output);
    }

    private sealed record ImageSettings(string User, string WorkingDir, string[] Entrypoint, Dictionary<string, string> Labels);
}
