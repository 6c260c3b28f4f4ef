namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>A command that takes the arguments of docker and records them. A container of it runs until it is told to end.</summary>
internal sealed class FakeEngine
{
    private const string Script = """
        #!/bin/sh
        echo "$@" >>"${0%/*}/asked"
        [ "$1" != run ] || exec sleep 1000
        """;

    private readonly string _asked;

    public FakeEngine(string folder)
    {
        (Path, _asked) = (System.IO.Path.Combine(folder, "engine"), System.IO.Path.Combine(folder, "asked"));
        File.WriteAllText(Path, Script);

        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(Path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public string Path { get; }

    /// <summary>What it was asked, a line each.</summary>
    public IReadOnlyList<string> Asked => File.Exists(_asked) ? File.ReadAllLines(_asked) : [];
}
