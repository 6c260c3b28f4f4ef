using PlanetarySurvival.Client.Pacing;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Pacing;

public sealed class WorldClockTests
{
    [Fact]
    public void A_late_message_does_not_turn_it_back_but_a_world_that_was_held_does()
    {
        var clock = new WorldClock();
        Assert.Null(clock.At(TimeSpan.Zero));

        Assert.Equal(1_000_050, Hear(1_000_000, atSeconds: 5));
        Assert.Equal(1_011_050, Hear(1_010_000, atSeconds: 16));
        Assert.Equal(1_020_050, Hear(1_020_000, atSeconds: 90));

        long Hear(long milliseconds, int atSeconds)
        {
            clock.Hear(new ServerTime(milliseconds), TimeSpan.FromSeconds(atSeconds), roundTrip: TimeSpan.FromMilliseconds(100));
            return clock.At(TimeSpan.FromSeconds(atSeconds))!.Value.ToUnixTimeMilliseconds();
        }
    }
}
