namespace PlanetarySurvival.Hosting.Launch;

/// <summary>Makes the command line readable for the configuration, which wants a value after every name.</summary>
internal static class LaunchArguments
{
    public const string Help = """
        Runs Planetary Survival on this machine, or publishes it.

        Usage: dotnet run --project APPHOST -- [options]

          --bots N             number of bots, if the game has any (default 24; 0 for none)
          --crowd N            gather so many light bots at the spawn, if the game has any; try 300
          --servers N          number of game servers (default 3, at most 16)
          --data FOLDER        where the world, secrets and logs are kept (default .data)
          --fresh              discard the world and start a new one
          --ports free         use any free ports instead of the fixed ones
          --image-mirror HOST  pull images from HOST or HOST/PATH instead of docker.io
          --no-monitoring      do not start Prometheus, Alertmanager and Grafana
          --monitoring         start them (the default)
          --no-reload          do not put saved changes of the game into the running world
          --publisher KIND     run nothing; write the Aspire manifest (manifest) or the Helm chart (kubernetes)
          --output-path PATH   output file or folder of the publisher
          --version            show the version
          --help               show this text

        Any other setting can be given as --Section:Key=value. See docs/apphost.md.
        """;

    private static readonly string[] Switches = ["--fresh", "--monitoring", "--no-monitoring", "--no-reload"];

    private static readonly string[] Known = ["--bots", "--crowd", "--data", "--image-mirror", "--ports", "--servers", .. Switches];

    // Aspire's own, which its CLI passes.
    private static readonly string[] Passed =
    [
        "--operation", "--publisher", "--step", "--output-path", "--log-level", "--environment", "--list-steps", "--include-exception-details",
        "--clear-cache", "--yes",
    ];

    public static bool AskForHelp(string[] args) => args.Any(argument => argument is "--help" or "-h" or "-?" or "/?");

    /// <summary>Repeats the options as settings. The testing builder appends the raw arguments, which override the short names.</summary>
    public static string[] WithSection(string[] normalised) =>
    [
        $"--{LaunchSettings.Section}:Standalone=true",
        .. normalised.Where(one => Known.Contains(one.Split('=')[0])).Select(one => $"--{LaunchSettings.Section}:{one[2..]}"),
        .. normalised,
    ];

    /// <exception cref="DistributedApplicationException">An argument is not known.</exception>
    public static string[] From(string[] args)
    {
        var normalised = new List<string>();

        for (var i = 0; i < args.Length; i++)
        {
            var name = args[i].Split('=')[0];

            var isSetting = name.StartsWith("--", StringComparison.Ordinal)
                ? name.Contains(':')
                : name is [not '-', ..] && args[i].Contains('=');
            if (!isSetting && !Known.Contains(name) && !Passed.Contains(name))
                throw new DistributedApplicationException($"Unknown argument '{args[i]}'.{Environment.NewLine}{Environment.NewLine}{Help}");

            if (args[i].Contains('='))
                normalised.Add(args[i]);
            else if (Switches.Contains(name))
                normalised.Add(name + "=true");
            else if (i + 1 < args.Length && !args[i + 1].StartsWith("--", StringComparison.Ordinal))
                normalised.Add($"{name}={args[++i]}");
            else
                throw new DistributedApplicationException($"'{name}' requires a value.");
        }

        // A step belongs to publishing, and Aspire would otherwise run the application.
        if (normalised.Exists(argument => argument.StartsWith("--step=", StringComparison.Ordinal)))
            normalised.Insert(0, "--operation=publish");

        return [.. normalised];
    }
}
