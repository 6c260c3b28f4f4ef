using PlanetarySurvival.AppHost.Tests.Composing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>The setting <c>MeshHost:ImageMirror</c>, in a studio's AppHost that writes its manifest.</summary>
public sealed class ImageTests
{
    /// <summary>A registry's host, a path of two parts or more, and a tag.</summary>
    internal const string FullName = @"^[a-z0-9-]+(\.[a-z0-9-]+)+(/[^/:]+){2,}:[^/]+$";

    internal static Dictionary<string, string> Of(IDistributedApplicationBuilder builder) => builder.Resources
        .Select(resource => (resource.Name, Image: resource.TryGetContainerImageName(out var image) ? image : null))
        .Where(one => one.Image is not null).ToDictionary(one => one.Name, one => one.Image!);

    [Theory]
    [InlineData("mirror.example.org/hub", "mirror.example.org/hub")]
    [InlineData(" https://mirror.example.org/hub/ ", "mirror.example.org/hub")]
    [InlineData("HTTP://10.0.0.5:5000//", "10.0.0.5:5000")]
    [InlineData("nexus:8443/docker-hub/a_b.c", "nexus:8443/docker-hub/a_b.c")]
    [InlineData("[fd00::1]:5000", "[fd00::1]:5000")]
    [InlineData("localhost", "localhost")]
    [InlineData(" ", "docker.io")]
    public void A_mirror_serves_the_containers_of_the_mesh_and_no_others(string typed, string registry)
    {
        var images = Of(Compose(typed));

        Assert.Equal($"{registry}/library/redis:8.2", images["redis"]);
        Assert.StartsWith($"{registry}/cockroachdb/cockroach:v", images["cockroachdb"]);
        Assert.Equal("quay.io/studio/shop:1", images["shop"]);
    }

    [Theory]
    [InlineData("mirror", "a dot or a port")]
    [InlineData("mirror/hub", "a dot or a port")]
    [InlineData("https://", "a dot or a port")]
    [InlineData("oci://mirror.example.org", "a dot or a port")]
    [InlineData("mirror.example.org hub", "a dot or a port")]
    [InlineData("mirror.example.org/Hub", "lower-case")]
    [InlineData("mirror.example.org//hub", "lower-case")]
    [InlineData("mirror.example.org/redis:8.2", "no tag")]
    [InlineData("https://ada:hunter2@mirror.example.org", "docker login")]
    public void A_mirror_that_cannot_begin_an_image_name_is_refused(string typed, string cause)
    {
        var message = Assert.Throws<DistributedApplicationException>(() => Compose(typed)).Message;

        Assert.Contains("--MeshHost:ImageMirror=", message);
        Assert.Contains(cause, message);
        Assert.DoesNotContain("hunter2", message);
    }

    private static IDistributedApplicationBuilder Compose(string mirror)
    {
        var builder = StudioHost.Create("--operation=publish", "--publisher=manifest", $"--MeshHost:ImageMirror={mirror}");
        builder.AddContainer("shop", "quay.io/studio/shop:1");
        builder.AddMesh();
        return builder;
    }
}
