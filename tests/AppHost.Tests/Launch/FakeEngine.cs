using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>A <c>docker</c> command that answers questions about its version, state and volumes. <c>./build platforms</c> uses a real one.</summary>
internal sealed class FakeEngine : IDisposable
{
    private const string Script = """
        #!/bin/sh
        PATH=/usr/bin:/bin
        cd "${0%/*}"
        case "$1 $2" in
          --version*) cat version ;;
          info*) grep . system || { echo 'Cannot connect to the Docker daemon.' >&2; exit 1; } ;;
          'volume ls') ls volumes ;;
          'volume rm') rm "volumes/$3" ;;
        esac
        """;

    public FakeEngine()
    {
        SystemPart.RequireLinux();
        Folder = Directory.CreateTempSubdirectory("apphost-tests-").FullName;
        Directory.CreateDirectory(Path.Combine(Folder, "volumes"));
        Write("version", "Docker version 28.2.2, build e6534b4");
        Write("system", "linux");
        Write("docker", Script);
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(Path.Combine(Folder, "docker"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    public string Folder { get; }

    public IEnumerable<string?> Volumes => Directory.GetFiles(Path.Combine(Folder, "volumes")).Select(Path.GetFileName);

    /// <summary>Sets "version", "system" (empty while it is stopped), or creates "volumes/NAME".</summary>
    public void Write(string file, string text = "") => File.WriteAllText(Path.Combine(Folder, file), text);

    public (ContainerEngine? Engine, string Reason) Find(string? wanted) => ContainerEngine.FirstOf([Path.Combine(Folder, wanted ?? "docker")]);

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
