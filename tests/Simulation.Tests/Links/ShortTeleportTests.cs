using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Every teleport is a cut and one event, and nothing else is.</summary>
public sealed class ShortTeleportTests : IDisposable
{
    private static readonly NetworkConditions Lossy =
        new() { Delay = TimeSpan.FromMilliseconds(50), Jitter = TimeSpan.FromMilliseconds(20), LossPercent = 10 };

    private static readonly GameDefinition Game = new(new InlineGame(game =>
        game.OnAction<Blink>((c, blink) => c.Teleport(WorldPosition.From(c.Self.Place, Vector3.UnitX * blink.Metres)))));

    private readonly LinkRig _rig = new(Game, servers: 2);

    public void Dispose() => _rig.Dispose();

    // The servers' border is at x = 0.
    [Theory]
    [InlineData(300, 0.3f, 20)]
    [InlineData(300, 2, 20)]
    [InlineData(300, 8, 2)]
    [InlineData(2, -4, 4)]
    public void The_player_and_watchers_on_both_servers_never_see_it_on_the_way(double x, float metres, int times)
    {
        var player = _rig.Join(GameRig.Beside(x, 300), Lossy);
        LinkPlayer[] watchers =
        [
            _rig.Join(GameRig.Beside(x + 20, 303), Lossy, seed: 2), _rig.Join(GameRig.Beside(x - 20, 303), Lossy, seed: 3),
        ];
        var events = 0;
        player.Client.Teleported += () => events++;
        _rig.Run(3);
        var shown = watchers.Prepend(player).Select(viewer => Watch(viewer, player)).ToArray();
        for (var i = 0; i < times; i++)
        {
            player.Client.Perform(new Blink(i % 2 == 0 ? metres : -metres));
            _rig.RunUntil(() => events > i);
            _rig.Run(1);
        }

        Assert.Equal(times, events);
        Assert.All(shown, places =>
        {
            var moves = places.Zip(places.Skip(1), (a, b) => Math.Abs(a - b)).Where(move => move > 0.02).ToArray();
            Assert.Equal(times, moves.Length);
            Assert.All(moves, move => Assert.Equal(Math.Abs(metres), move, 0.05));
        });
    }

    [Fact]
    public void A_player_who_was_teleported_changes_servers_and_reconnects_without_an_event()
    {
        var player = _rig.Join(GameRig.Beside(10, 300), Lossy);
        var events = 0;
        player.Client.Teleported += () => events++;
        _rig.Run(1);
        player.Client.Perform(new Blink(1));
        _rig.RunUntil(() => events == 1);

        player.Commute(metres: 15);
        _rig.RunUntil(() => player.Client.Statistics.Transfers == 2);
        player.Play = () => { };
        _rig.Run(6);
        player.Play = player.LookAround;
        _rig.RunUntil(() => player.Client is { State: ClientState.Playing, Statistics.Reconnects: > 0 });
        _rig.Run(1);
        Assert.Equal(1, events);

        player.Client.Perform(new Blink(1));
        _rig.RunUntil(() => events == 2);
    }

    [Fact]
    public void A_client_without_the_extension_is_sent_no_count_and_judges_by_the_length()
    {
        var player = _rig.Join(GameRig.Beside(300, 300), new NetworkConditions(), isReleased: true);
        var events = 0;
        player.Client.Teleported += () => events++;
        _rig.Run(1);
        foreach (var metres in new[] { 2, 8 })
        {
            player.Client.Perform(new Blink(metres));
            _rig.Run(1);
        }

        Assert.Equal((1, 2, 0), (events, player.Client.Statistics.Corrections, player.Client.Statistics.Malformed));
    }

    /// <summary>Collects the x at which a viewer draws a player in each frame.</summary>
    private static List<float> Watch(LinkPlayer viewer, LinkPlayer player)
    {
        var places = new List<float>();
        viewer.Play = () =>
        {
            viewer.LookAround();
            var view = viewer == player ? viewer.Client.Me : viewer.Client.Others.ToArray().Single(other => other.Id == player.Id);
            places.Add(view.Body.Position.X);
        };
        return places;
    }

    [Action(1)]
    public record struct Blink(float Metres);
}
