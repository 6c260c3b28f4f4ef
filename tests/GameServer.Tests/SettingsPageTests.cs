using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests;

public class SettingsPageTests
{
    [Fact]
    public void The_configuration_page_lists_every_setting_with_its_default_and_range() =>
        Assert.Equal(SettingsPage.InCode(typeof(JournalOptions).Assembly), SettingsPage.OnPage("game server"));
}
