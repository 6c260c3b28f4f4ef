using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Tests.Journals;

public sealed class JournalVolumeTests
{
    [Fact]
    public void A_server_without_a_folder_does_not_claim_that_its_last_run_wrote_nothing()
    {
        var identity = new ServerIdentity("game-server-0", Guid.NewGuid());

        var volume = new JournalVolume(identity, Options.Create(new JournalOptions()), NullLogger<JournalVolume>.Instance);

        Assert.Equal((true, false), (volume.Hosted(identity.Incarnation), volume.Hosted(Guid.NewGuid())));
    }
}
