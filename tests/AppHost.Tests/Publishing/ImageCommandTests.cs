using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

public sealed class ImageCommandTests
{
    [Theory]
    [InlineData("arm64", "--os linux --arch arm64 -t:")]
    [InlineData("", "--os linux -t:")]
    public async Task All_four_images_are_built_for_the_chosen_processor(string architecture, string options)
    {
        await using var build = ChildProcess.Start(
            SourceRoot.Find(), ["bash", "-c", """dotnet() { echo "$@"; }; export -f dotnet; ./build images 1.0"""], [new("IMAGE_ARCH", architecture)]);
        await build.WaitForExitAsync(Wait.Limit);

        Assert.Equal(4, build.Output.Split('\n').Count(line => line.Contains(options)));
    }

    [Fact]
    public async Task The_version_is_the_default_tag_and_the_label()
    {
        var version = typeof(Projects.PlanetarySurvival_AppHost).Assembly.GetName().Version!.ToString(3);
        await using var build = ChildProcess.Start(SourceRoot.Find(), ["bash", "-c", """dotnet() { echo "$@"; }; export -f dotnet; ./build images"""]);
        await build.WaitForExitAsync(Wait.Limit);

        Assert.Equal(4, build.Output.Split('\n').Count(line => line.Contains($"ContainerImageTag={version} -p:ContainerVersion={version} ")));
    }
}
