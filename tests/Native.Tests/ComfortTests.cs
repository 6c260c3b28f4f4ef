using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

/// <summary>Display times, recentring, teleports and the sea, through the C exports.</summary>
public sealed class ComfortTests
{
    private static readonly Controls Running = new() { Forward = 1, Look = new Vec3(0, 0, 1), Buttons = ButtonKind.Run };

    // The calls come every 1/90 s, so frames that alternate between 8 and 14.2 ms show whose times count.
    [Fact]
    public void The_player_moves_by_the_display_times()
    {
        using var scene = new Scene();
        scene.Play();
        scene.Controls = Running;
        scene.Run(90);
        var places = new List<Vector3>();
        for (var frame = 0; frame < 21; frame++)
        {
            scene.TickServer();
            scene.Client.Update(Running, 1.7e9 + frame / 90.0 + frame % 2 * (0.008 - 1 / 90.0));
            places.Add(To(scene.Client.Player.Avatar.Body.Position));
        }

        var moves = places.Zip(places.Skip(1), Vector3.Distance).Chunk(2);
        Assert.All(moves, pair => Assert.Equal(0.008 / (2 / 90.0), pair[0] / pair.Sum(), 0.01));
    }

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.NegativeInfinity)]
    [InlineData(3e14)]
    public void A_display_time_that_is_not_in_seconds_is_refused(double time)
    {
        using var scene = new Scene();

        var refusal = Assert.Throws<PlanetaryException>(() => scene.Client.Update(default, time));

        Assert.Contains("display_seconds must be a time in seconds", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1.8f, false)]
    [InlineData(0.1f, true)]
    public void A_recentre_moves_the_play_area_and_not_the_player(float metres, bool isAnnounced)
    {
        using var scene = new Scene(axes: Axes.OpenXr);
        scene.Play();
        var before = Track(metres);

        if (isAnnounced)
            scene.Client.ResetPlayArea();
        var after = Track(0);

        Assert.Equal(To(before.Feet), To(after.Feet));
        Assert.Equal(before.PlayArea.Position.Z + metres, after.PlayArea.Position.Z, 0.001);

        PlayerView Track(float z)
        {
            for (var frame = 0; frame < 90; frame++)
            {
                scene.Client.TrackInPlayArea(new Quat(0, 0, 0, 1), new Poses { Head = { Position = new Vec3(0, 1.7f, z) } });
                scene.Run(1);
            }

            return scene.Client.Player;
        }
    }

    [Fact]
    public void A_short_teleport_is_an_event_in_the_frame_of_its_cut()
    {
        using var scene = new Scene();
        scene.Play();
        scene.Server.Acting!.TeleportCount = 0;
        scene.Run(45);
        var before = scene.Client.Player.Avatar.Body.Position.X;

        scene.Server.Acting.Body.Position += 2 * Vector3.UnitX;
        scene.Server.Acting.TeleportCount = 1;
        scene.Await(EventKind.Teleported);

        Assert.Equal(before + 2, scene.Client.Player.Avatar.Body.Position.X, 0.2);
    }

    [Theory]
    [InlineData(Axes.Unity, 0, 1, 0, 1)]
    [InlineData(Axes.Unreal, 0, 0, 1, 100)]
    public void The_sea_has_the_level_of_the_planet_below_the_player(Axes axes, float x, float y, float z, float metre)
    {
        using var scene = new Scene(axes: axes);
        Assert.Equal(default, scene.Client.Sea);
        scene.Play();
        scene.Run(45);

        var (sea, player, acting) = (scene.Client.Sea, scene.Client.Player, scene.Server.Acting!);
        var water = TestGameServer.Planet.WaterMetres;
        var height = WorldPosition.From(acting.Region.Origin, acting.Body.Position).MetresFromCentre - water;
        var up = Vector3.Normalize(To(player.Feet) - To(sea.Centre));
        var turn = new Quaternion(sea.Surface.Rotation.X, sea.Surface.Rotation.Y, sea.Surface.Rotation.Z, sea.Surface.Rotation.W);
        Assert.Equal((player.PlanetCentre, (float)water * metre), (sea.Centre, sea.Radius));
        Assert.InRange(Vector3.Distance(To(player.Feet) - up * (float)height * metre, To(sea.Surface.Position)), 0, 0.01 * metre);
        Assert.InRange(Vector3.Distance(up, Vector3.Transform(new Vector3(x, y, z), turn)), 0, 1e-4);
    }

    private static Vector3 To(Vec3 v) => new(v.X, v.Y, v.Z);
}
