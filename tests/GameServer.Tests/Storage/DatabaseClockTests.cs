using Microsoft.Extensions.Hosting;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class DatabaseClockTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    [InlineData(-5)]
    public async Task The_offset_from_the_time_of_the_mesh_is_measured(int hoursAhead)
    {
        await using var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString);
        server.Get<MeshClock>().Follow(DateTimeOffset.UtcNow.AddHours(-hoursAhead).ToUnixTimeMilliseconds(), TimeSpan.Zero);

        var seconds = await server.Get<IEnumerable<IHostedService>>().OfType<DatabaseClock>().Single().MeasureAsync(default);

        Assert.Equal(hoursAhead, (int)Math.Round(seconds / 3600));
    }
}
