using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Client.Tests.Views;

public sealed class RoomScaleTests : IDisposable
{
    private static readonly Quaternion Turned = Quaternion.CreateFromAxisAngle(Vector3.UnitY, 1);

    private readonly Stage _stage = new();

    private GameClient Client => _stage.Client;

    public void Dispose() => _stage.Dispose();

    [Theory]
    [InlineData(0.7f, 60, PlayerButtons.None)]
    [InlineData(1.5f, 144, PlayerButtons.Run)]
    public async Task The_body_follows_the_head_there_and_back_and_the_play_area_stays(float metres, int framesPerSecond, PlayerButtons buttons)
    {
        var server = await StandAsync();
        var input = new PlayerInput(0, 0, 12345, 0, buttons);
        Frame(0, input, framesPerSecond);
        var area = Client.PlayArea.Position;
        foreach (var (from, to) in new[] { (0, metres), (metres, -metres), (-metres, metres) })
        {
            for (var frame = 0; frame < 3 * framesPerSecond; frame++)
            {
                Frame(float.Lerp(from, to, Math.Min(1, frame / (2f * framesPerSecond))), input, framesPerSecond);
                Assert.InRange(Level(Client.PlayArea.Position - area), 0, 0.01);
                Assert.Equal(ReachAnswer.Plausible, PoseRules.Check(Client.Pose.ToPose()));
            }

            var head = Client.PlayArea.Of(Head(to)).Position;
            Assert.InRange(Vector3.Distance(Client.Me.Head.Position, head), 0, 0.01);
            Assert.InRange(Level(WorldPosition.From(server.Acting!.Region.Origin, server.Acting.Body.Position).RelativeTo(Client.Origin) - head), 0, 0.22);
        }
    }

    [Fact]
    public async Task The_stick_carries_the_play_area_along()
    {
        await StandAsync();
        Frame(2, default, 90);
        var (area, feet) = (Client.PlayArea.Position, Client.Me.Body.Position);
        for (var frame = 0; frame < 120; frame++)
            Frame(2, new PlayerInput(0, frame < 90 ? (sbyte)127 : (sbyte)0, 0, 0, 0), 90);

        Assert.InRange(Level(Client.Me.Body.Position - feet), 3.5, 4.5);
        Assert.InRange(Vector3.Distance(Client.PlayArea.Position - area, Client.Me.Body.Position - feet), 0, 0.01);
    }

    [Theory]
    [InlineData(1.8f, false, 30)]
    [InlineData(0.4f, false, 72)]
    [InlineData(0.1f, true, 72)]
    public async Task A_recentre_moves_neither_the_view_nor_the_body(float metres, bool isAnnounced, int framesPerSecond)
    {
        await StandAsync();
        Frame(metres, default, framesPerSecond);
        var (view, feet) = (Client.PlayArea.Of(Head(metres)).Position, Client.Feet);

        if (isAnnounced)
            Client.ResetPlayArea();
        for (var frame = 0; frame < framesPerSecond; frame++)
        {
            Frame(0, default, framesPerSecond);
            Assert.InRange(Vector3.Distance(view, Client.PlayArea.Of(Head(0)).Position), 0, 0.001);
        }

        Assert.Equal(feet, Client.Feet);
        Frame(0.05f, default, framesPerSecond);
        Assert.Equal(0.05, Vector3.Distance(view, Client.PlayArea.Of(Head(0.05f)).Position), 0.001);
    }

    [Fact]
    public async Task A_headset_that_loses_its_tracking_and_reports_zeros_does_not_move_the_body()
    {
        await StandAsync();
        Frame(1.8f, default, 72);
        var (area, feet) = (Client.PlayArea.Position, Client.Feet);
        for (var frame = 0; frame < 72; frame++)
        {
            _stage.Pass(1 / 72.0);
            Client.TrackInPlayArea(Turned, Placement.None, Placement.None, Placement.None);
            Client.Update(default);
        }

        Frame(1.8f, default, 72);
        Assert.Equal(feet, Client.Feet);
        Assert.InRange(Vector3.Distance(area, Client.PlayArea.Position), 0, 0.001);
    }

    [Fact]
    public void A_game_may_turn_the_play_area_against_a_recentre_while_the_player_leans()
    {
        var room = new RoomScale();
        room.Track(Quaternion.Identity, Head(1).Position, TimeSpan.Zero);
        room.Track(Quaternion.Identity, Head(1.15f).Position, TimeSpan.FromSeconds(1));
        var view = room.PlayArea(Vector3.Zero, 1).Of(Head(1.15f)).Position;

        room.ExpectJump();
        room.Track(Turned, Head(0).Position, TimeSpan.FromSeconds(2));

        Assert.InRange(Vector3.Distance(view, room.PlayArea(Vector3.Zero, 1).Of(Head(0)).Position), 0, 0.001);
    }

    [Fact]
    public void An_obstacle_pushes_the_play_area_back_instead_of_letting_the_head_through()
    {
        var room = new RoomScale();
        for (var step = 0; step < 180; step++)
        {
            room.Track(Quaternion.Identity, Head(step / 90f).Position, TimeSpan.FromSeconds(step / 90.0));
            room.Steer(default, WorldPosition.FromMetres(0, 8000, 0), BodyFlags.OnGround);
            room.Step(Vector3.Zero);
            Assert.InRange(room.PlayArea(Vector3.Zero, 1).Of(Head(step / 90f)).Position.X, 0, 0.51);
        }
    }

    [Fact]
    public async Task A_game_that_pins_its_play_area_to_the_body_does_not_run_away()
    {
        await StandAsync();
        var feet = Client.Feet;
        for (var step = 0; step < 90; step++)
        {
            var head = Client.Me.Body.Of(Head(1.5f));
            Client.Track(head, head, head);
            _stage.Stand();
        }

        Assert.Equal(feet, Client.Feet);
    }

    private static Placement Head(float aside) => Placement.None with { Position = new Vector3(aside, 1.6f, 0) };

    private static float Level(Vector3 way) => (way with { Y = 0 }).Length();

    private async Task<TestGameServer> StandAsync()
    {
        var server = await _stage.PlayAsync();
        for (var step = 0; step < 180; step++)
            _stage.Stand();
        return server;
    }

    private void Frame(float aside, PlayerInput input, int framesPerSecond)
    {
        _stage.Pass(1.0 / framesPerSecond);
        Client.TrackInPlayArea(Turned, Head(aside), Head(aside), Head(aside));
        Client.Update(input);
    }
}
