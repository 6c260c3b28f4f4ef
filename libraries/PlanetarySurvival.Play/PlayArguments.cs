using PlanetarySurvival.Client;

namespace PlanetarySurvival.Play;

/// <summary>The command line.</summary>
/// <param name="Gateway">The mesh's gateway.</param>
/// <param name="Port">The page's port on loopback.</param>
/// <param name="Builds">See <see cref="GameBuilds"/>.</param>
internal sealed record PlayArguments(Uri Gateway, ushort Port, string? Builds)
{
    private const string AllowHttp = "--allow-http";

    /// <summary>Returns null after it has printed what is wrong.</summary>
    public static PlayArguments? Read(string[] args)
    {
        var read = new PlayArguments(new Uri("http://127.0.0.1:8080"), Port: 8090, Builds: null);
        foreach (var option in args.Where(word => word != AllowHttp).Chunk(2))
        {
            read = option switch
            {
                ["--gateway", var text] when Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" =>
                    read with { Gateway = url },
                ["--port", var text] when ushort.TryParse(text, out var port) && port > 0 => read with { Port = port },
                ["--builds", var folder] when Directory.Exists(folder) => read with { Builds = folder },
                _ => null,
            };
            if (read is not null)
                continue;

            Console.Error.WriteLine($"'{string.Join(' ', option)}' is invalid. The options are --gateway with an http or https URL, "
                + "--port with 1 to 65535, --builds with an existing folder, and --allow-http.");
            return null;
        }

        if (args.Contains(AllowHttp) || !PlainHttp.IsPublic(read.Gateway))
            return read;

        Console.Error.WriteLine(PlainHttp.Refusal(read.Gateway, $"pass {AllowHttp}"));
        return null;
    }
}
