using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.Simulation.Transfers;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Shots, blows and pushes that were aimed at a player end when it is teleported.</summary>
public sealed class AimedBeforeTeleportTests
{
    private static readonly Vector3 Knockback = new(9, 4, 0);
    private static readonly WorldPosition Bed = GameRig.Beside(X + 40, Z + 40);

    private readonly List<string> _events = [];
    private readonly Dictionary<EntityId, Action<GameContext>> _next = [];
    private Action<GameContext> _onArrival = _ => { };

    [Theory]
    [InlineData(false, 0.1, true)]
    [InlineData(true, 0.1, true)]
    [InlineData(false, 0, true)]
    [InlineData(true, 0.1, false)]
    public void A_shot_at_where_a_player_is_still_seen_misses_after_its_teleport(bool isAcrossBorder, double seconds, bool isTeleported)
    {
        using var rig = new LinkRig(Game(), servers: 2);
        var victim = rig.AddExtra(GameRig.Beside(5, Z));
        var client = rig.Join(GameRig.Beside(isAcrossBorder ? -5 : 15, Z), RoundTrip(250)).Client;
        rig.Run(3);

        _next[victim.Id] = isTeleported ? c => c.Teleport(GameRig.Beside(5, Z + 20)) : _ => { };
        rig.Run(seconds);
        client.Perform(new Shot(AimAt(client), victim.Id));
        rig.Run(2);
        client.Perform(new Shot(AimAt(client), victim.Id));
        rig.Run(1);

        Assert.Equal([isTeleported ? "missed, not found" : "hit, found", "hit, found"], _events);
    }

    [Fact]
    public void An_action_on_a_player_is_refused_after_a_teleport_that_leaves_it_in_reach()
    {
        using var rig = new LinkRig(Game());
        var victim = rig.AddExtra(GameRig.Beside(X + 2, Z));
        var client = rig.Join(GameRig.Beside(X, Z), RoundTrip(200)).Client;
        var results = new List<ActionResult>();
        client.ActionAnswered += results.Add;
        rig.Run(3);

        _next[victim.Id] = c => c.Teleport(GameRig.Beside(X, Z + 2));
        client.Perform(new Touch(), victim.Id);
        rig.Run(1);
        client.Perform(new Touch(), victim.Id);
        rig.Run(1);

        Assert.Equal([ActionRefusal.Gone, ActionRefusal.None], results.Select(result => result.Refusal));
    }

    // The servers' border is at x = 0.
    [Theory]
    [InlineData(4, 50)]
    [InlineData(-2, 50)]
    [InlineData(4, -50)]
    [InlineData(-2, -50)]
    public void The_second_of_two_deadly_blows_is_undelivered(double attackersX, double bedX)
    {
        using var rig = new LinkRig(Game(GameRig.Beside(bedX, Z)), servers: 2);
        var victim = rig.Join(GameRig.Beside(2, Z), RoundTrip(50));
        Extra[] attackers = [rig.AddExtra(GameRig.Beside(attackersX, Z + 1)), rig.AddExtra(GameRig.Beside(attackersX, Z - 1))];
        rig.Run(3);

        foreach (var attacker in attackers)
            _next[attacker.Id] = c => c.Send(victim.Id, new Blow());
        rig.Run(3);

        Assert.Equal(["killed", "undelivered"], _events);
        Assert.InRange(victim.State.Place.DistanceMetres(GameRig.Beside(bedX, Z)), 0, 0.5);
    }

    [Fact]
    public void The_items_of_a_blow_come_back_and_what_is_posted_arrives()
    {
        var rig = new GameRig(Game());
        var victim = rig.Join(GameRig.Beside(X, Z));
        var attacker = rig.Join(GameRig.Beside(X + 2, Z), items: [("stone", 10)]);

        _next[attacker.Id] = c =>
        {
            c.Send(victim.Id, new Blow());
            c.Send(victim.Id, new Blow(), "stone", 3);
            c.Post(victim.Id, new Gift(), "stone", 2);
        };
        rig.Run(3 * ProtocolLimits.TickRate);

        Assert.Equal(["gift", "killed", "undelivered"], _events.Order());
        Assert.Equal((2u, 8u), (victim["stone"], attacker["stone"]));
    }

    [Fact]
    public void What_a_player_has_bought_or_sent_to_itself_follows_it()
    {
        var rig = new GameRig(Game());
        var buyer = rig.Join(GameRig.Beside(X, Z));
        var seller = rig.Join(GameRig.Beside(X + 2, Z), items: [("stone", 10)]);

        _next[buyer.Id] = c =>
        {
            c.Send(seller.Id, new Purchase());
            c.Send(c.Self, new Gift());
            c.Teleport(Bed);
        };
        rig.Run(3 * ProtocolLimits.TickRate);

        Assert.Equal(["gift", "gift"], _events);
        Assert.Equal(1u, buyer["stone"]);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(0)]
    [InlineData(15)]
    public void A_stored_message_keeps_its_aim(int? count)
    {
        var message = new Message(new(7), MessagePurpose.Near, 1, new PlayerId(3), new PlayerId(4), 99) { TeleportCount = (byte?)count };

        Assert.Equal(message, Assert.IsType<PendingMessage>(BodilessFormat.Read(new PendingMessage(message).ToEntity())).Message);
    }

    [Theory]
    [InlineData(0.05)]
    [InlineData(0.1)]
    [InlineData(0.15)]
    public void The_SDK_does_not_replay_a_push_that_a_teleport_has_cancelled(double seconds)
    {
        using var rig = new LinkRig(Game());
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(200));
        rig.Run(3);
        var places = new List<WorldPosition>();
        player.Play = () =>
        {
            player.Client.Step(default);
            places.Add(player.Client.Position);
        };

        _next[player.Id] = c => c.Push(Knockback);
        rig.Run(seconds);
        _next[player.Id] = c => c.Teleport(Bed);
        rig.Run(2);

        Assert.InRange(places.Select(place => place.DistanceMetres(player.State.Place)).Where(metres => metres < 20).Max(), 0, 0.3);
    }

    [Fact]
    public void The_SDK_predicts_a_push_at_the_destination()
    {
        using var rig = new LinkRig(Game());
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(200));
        rig.Run(3);
        var corrections = player.Client.Statistics.Corrections;

        _onArrival = c => c.Push(Knockback);
        _next[player.Id] = c => c.Teleport(Bed);
        rig.Run(3);

        Assert.InRange(player.State.Place.DistanceMetres(Bed), 3, 10);
        Assert.Equal(1, player.Client.Statistics.Corrections - corrections);
    }

    [Theory]
    [InlineData(60)]
    [InlineData(-60)]
    public void An_operators_teleport_cancels_a_push_that_has_not_begun(double x)
    {
        var rig = new GameRig(Game());
        var player = rig.Join(GameRig.Beside(X, Z));
        player.Marks = false;
        rig.Teleports.Add(new TeleportOrder(player.Id, 1, GameRig.Beside(x, Z)));

        // The last push is still pending when the order is carried out.
        while (player.State is { TeleportCount: 0, HasTransfer: false })
        {
            var isPushed = Mobility.In(player.State.Game.Components).IsPushed;
            _next[player.Id] = c => c.Push(isPushed || player.State.TeleportCount > 0 ? default : Knockback);
            rig.Run(1);
        }

        _next.Clear();
        rig.Run(3 * ProtocolLimits.TickRate);

        Assert.InRange(player.Place.DistanceMetres(GameRig.Beside(x, Z)), 0, 0.5);
    }

    private static Vector3 AimAt(GameClient client) => client.Others[0].Body.Position + Vector3.UnitY - client.Me.Head.Position;

    private GameDefinition Game(WorldPosition? bed = null) => new(new InlineGame(game =>
    {
        game.Players.With<Life>();
        game.Every<Life>(1, (c, ref _) => (_next.Remove(c.Self.Id, out var rule) ? rule : null)?.Invoke(c));
        game.OnTeleported((c, _) => _onArrival(c));
        game.OnAction<Touch>((_, _) => { });
        game.OnAction<Shot>((c, shot) => _events.Add(
            (c.RaycastAsSeen(c.Head with { Direction = shot.Aim }, 60)?.Entity.Id == shot.Victim ? "hit" : "missed") +
            (c.FindAsSeen(shot.Victim) is null ? ", not found" : ", found")));
        game.OnMessage<Gift, Life>((_, _, ref _) => _events.Add("gift"));
        game.OnMessage<Purchase, Life>((c, _, ref _) => c.Send(c.Sender, new Gift(), "stone", 1));
        game.OnUndelivered<Blow>((_, _) => _events.Add("undelivered"));
        game.OnMessage<Blow, Life>((c, _, ref _) =>
        {
            _events.Add("killed");
            c.Push(Knockback);
            c.Teleport(bed ?? Bed);
        });
    }));

    [Component(1, Seen.Never)]
    private record struct Life;

    [Action(1)]
    private record struct Shot(Vector3 Aim, EntityId Victim);

    [Action(2)]
    private record struct Touch;

    [Message(1)]
    private record struct Blow;

    [Message(2, MayExpire = true)]
    private record struct Gift;

    [Message(3, MayExpire = true)]
    private record struct Purchase;
}
