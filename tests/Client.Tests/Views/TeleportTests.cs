using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Tests.Views;

public sealed class TeleportTests
{
    [Theory]
    [InlineData(0, 8100, 40)]
    [InlineData(0, -8300, 0)]
    public async Task The_view_jumps_and_the_game_can_move_its_origin_in_the_same_frame(int x, int y, int z)
    {
        using var stage = new Stage();
        var (server, client, teleports) = (await stage.PlayAsync(), stage.Client, 0);
        client.Teleported += () => (client.Origin, teleports) = (client.Position, teleports + 1);
        stage.Run(90);
        Assert.Equal(0, teleports);

        var (place, player) = (WorldPosition.FromMetres(x, y, z), server.Acting!);
        player.Region = RegionId.At(place);
        player.Body = new() { Position = place.RelativeTo(player.Region.Origin) };
        player.PlayerEpoch++;
        for (var frame = 0; frame < 90; frame++)
        {
            stage.Pass(1 / 90.0);
            client.Update(default);
            Assert.InRange(client.Me.Body.Position.Length(), 0, 10);
        }

        Assert.Equal(1, teleports);
        Assert.InRange(client.Origin.DistanceMetres(place), 0, 1);
    }

    [Theory]
    [InlineData(0, 1, 0, 1)]
    [InlineData(15, 1, 2, 1)]
    [InlineData(1, 0, 2, 1)]
    [InlineData(1, 0, 0, 0)]
    [InlineData(3, 3, 2, 0)]
    [InlineData(null, 3, 0, 0)]
    [InlineData(3, null, 2, 0)]
    public async Task A_change_of_the_count_is_a_teleport_unless_it_only_begins_anew(int? before, int? after, int metres, int events)
    {
        using var stage = new Stage();
        var (player, teleports) = ((await stage.PlayAsync()).Acting!, 0);
        stage.Client.Teleported += () => teleports++;
        player.TeleportCount = (byte?)before;
        stage.Run(30);

        player.TeleportCount = (byte?)after;
        player.Body.Position += metres * Vector3.UnitY;
        stage.Run(30);

        Assert.Equal(events, teleports);
    }

    [Theory]
    [InlineData(8, 12)]
    [InlineData(100, 900)]
    [InlineData(16_000, 1)]
    public void Another_player_is_never_shown_on_the_way(int metres, int ticksSinceLastMove)
    {
        var trail = new Trail(1);
        var shown = new Placement[1];
        trail.Add(0, default, [Placement.None]);
        trail.Add(10, default, [Placement.None]);
        var arrival = 10 + ticksSinceLastMove;
        trail.Add(arrival, WorldPosition.FromMetres(metres, 0, 0), [Placement.None]);
        trail.Add(arrival - 0.5, default, [Placement.None]);
        for (var moment = arrival - 10.0; moment < arrival + 20; moment += 0.25)
        {
            trail.Show(moment, 0.25, default, shown, out _);
            Assert.Equal(new Vector3(metres, 0, 0), shown[0].Position);
        }
    }
}
