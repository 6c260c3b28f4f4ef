using System.Text.RegularExpressions;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>Gives the mesh's images their registry. Podman and CRI-O do not assume Docker Hub for a name that has none.</summary>
internal static partial class ContainerImages
{
    private const string DockerHub = "docker.io";

    /// <summary>Adds a container of the mesh. The image is its path on Docker Hub and its tag, such as <c>library/redis:8.2</c>.</summary>
    public static IResourceBuilder<ContainerResource> AddMeshContainer(
        this IDistributedApplicationBuilder builder, string name, string image, LocalLaunch launch) =>
        builder.AddContainer(name, image).WithImageRegistry(launch.ImageRegistry);

    /// <summary>Docker Hub, or the mirror that replaces it: a host, with an optional port and path.</summary>
    /// <exception cref="DistributedApplicationException">No image name can begin with the mirror.</exception>
    public static string Registry(LaunchSettings settings)
    {
        var typed = (settings.Text("image-mirror") ?? settings.Text("imageMirror"))?.Trim();
        if (string.IsNullOrEmpty(typed))
            return DockerHub;

        var mirror = Scheme().Replace(typed, "").TrimEnd('/');
        if (mirror.Contains('@'))
            throw Invalid("***", "no credentials or digest. Sign in with 'docker login' or 'podman login'");

        // An engine reads a first part without a dot or a port as a user of Docker Hub, and would pull that user's images.
        var parts = mirror.Split('/');
        if (!Host().IsMatch(parts[0]))
            throw Invalid(typed, "a host name with a dot or a port first, as in mirror.example.org/hub or mirror:5000");
        if (!parts.Skip(1).All(PathPart().IsMatch))
            throw Invalid(typed, "a path of lower-case letters and digits, joined by '.', '_', '-' or '/', and no tag");
        return mirror;

        Exception Invalid(string given, string expected) =>
            settings.Invalid(settings.IsStandalone ? $"image-mirror {given}" : $"ImageMirror={given}", expected);
    }

    [GeneratedRegex("^https?://", RegexOptions.IgnoreCase)]
    private static partial Regex Scheme();

    [GeneratedRegex(@"^(localhost|[a-zA-Z0-9-]+(\.[a-zA-Z0-9-]+)+|([a-zA-Z0-9-]+|\[[a-fA-F0-9:]+\])(?=:))(:[0-9]{1,5})?\z")]
    private static partial Regex Host();

    [GeneratedRegex(@"^[a-z0-9]+((\.|__?|-+)[a-z0-9]+)*\z")]
    private static partial Regex PathPart();
}
