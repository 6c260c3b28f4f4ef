using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests;

public class SettingsPageTests
{
    [Fact]
    public void The_configuration_page_lists_every_setting_with_its_default_and_range() =>
        Assert.Equal(SettingsPage.InCode(typeof(RaftOptions).Assembly), SettingsPage.OnPage("coordinator"));
}
