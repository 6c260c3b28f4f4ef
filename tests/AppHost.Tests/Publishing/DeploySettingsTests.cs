using Microsoft.Extensions.Configuration;
using PlanetarySurvival.Hosting.Deployments;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

public sealed class DeploySettingsTests
{
    [Theory]
    [InlineData(" https://Registry.example.org/Studio/ ", "registry.example.org/studio")]
    [InlineData("localhost:5000", "localhost:5000")]
    public void A_registry_is_taken_as_people_paste_it(string typed, string registry) =>
        Assert.Equal(registry, With($"Registry={typed}").Registry);

    [Theory]
    [InlineData("Registry=", "Set Deploy:Registry")]
    [InlineData("Registry=studio", "Set Deploy:Registry")]
    [InlineData("Tag=1.0;x=y", "Set Deploy:Tag")]
    [InlineData("TimeoutMinutes=0", "Set Deploy:TimeoutMinutes")]
    [InlineData("Contxt=staging", "Deploy:Contxt is unknown")]
    [InlineData("Values=k3s, mine.yaml", "Deploy:Values names 'mine.yaml'")]
    public void A_wrong_setting_is_named(string setting, string message) => Assert.Contains(
        message, Assert.Throws<DistributedApplicationException>(() => With(setting).ValuesFiles(".", Published.Chart)).Message);

    [Fact]
    public async Task Images_are_built_for_the_processor_of_the_nodes()
    {
        Assert.Equal("arm64", await With("Architecture=").ArchitectureAsync(() => Task.FromResult("arm64 arm64")));
        Assert.Equal("x64", await With("Architecture=AMD64").ArchitectureAsync(() => Task.FromResult("amd64 arm64")));
        await Assert.ThrowsAsync<DistributedApplicationException>(
            () => With("Architecture=").ArchitectureAsync(() => Task.FromResult("amd64 arm64")));
    }

    private static DeploySettings With(string setting) =>
        new(new ConfigurationBuilder().AddCommandLine(["Deploy:Registry=example.org", $"Deploy:{setting}"]).Build());
}
