using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A region that takes no messages holds up only those that are addressed to it (rule F8).</summary>
public sealed class ClosedDestinationTests
{
    private const ulong Neighbour = 1;
    private const ulong Abroad = 2;
    private const ulong Closed = 3;

    private static readonly WorldPosition[] Places = [default, GameRig.Beside(20, 10), GameRig.Beside(-500, 10), GameRig.Beside(5000, 10)];

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(1, 1)]
    [InlineData(20, 1)]
    [InlineData(40, 2)]
    public void Messages_to_other_destinations_still_arrive(int senders, int closedRegions)
    {
        var game = Define();
        var rig = new GameRig(game, new[] { Neighbour, Abroad }.Select(id => GameRig.Entity(game, "box", id, Places[id])));
        var players = Enumerable.Range(0, senders).Select(i => rig.Join(GameRig.Beside(10, 10 + i))).ToArray();
        var messages = players[0].State.Region.Bodiless.Messages;
        for (var pending = -1; pending != messages.Count;)
        {
            pending = messages.Count;
            foreach (var (player, region) in players.SelectMany(
                _ => Enumerable.Range(0, closedRegions), (player, region) => (player, region)))
                player.Perform(new Mail(Closed, Copies: 4, MetresFurther: 2000 * region));
        }

        Assert.Contains(rig.Lines, line => line.Contains("has used up its share"));
        Assert.All(players, player => Assert.Equal(ActionRefusal.None, player.Perform(new Mail(Neighbour, Copies: 4))));
        Assert.All(players, player => Assert.Equal(ActionRefusal.None, player.Perform(new Mail(Abroad, Copies: 4))));
        rig.RunUntil(() => rig.Happenings.OfType<HandlerLogged>().Any(line => line.Text == $"{Abroad} has {4 * senders}"));
        Assert.Contains(rig.Happenings.OfType<HandlerLogged>(), line => line.Text == $"{Neighbour} has {4 * senders}");
    }

    [Fact]
    public void One_sender_cannot_fill_its_region_through_many_destinations()
    {
        var rig = new GameRig(Define());
        var player = rig.Join(GameRig.Beside(10, 10));

        for (var i = 0; i < 60; i++)
            player.Perform(new Mail(Closed, Copies: 20, MetresFurther: 2000 * i));

        Assert.InRange(player.State.Region.Bodiless.Messages.Room, PendingMessages.CountMax / 2 - 20, PendingMessages.CountMax / 2);
    }

    private static GameDefinition Define() => new(new InlineGame(game =>
    {
        game.Static(1, "box", BodyShape.Sphere(0.2f)).With<Knocks>();
        game.OnAction<Mail>(static (c, mail) =>
        {
            var place = Places[mail.To].Offset(0, 0, (long)mail.MetresFurther * WorldPosition.UnitsPerMetre);
            for (var i = 0; i < mail.Copies; i++)
                c.Post(new EntityAddress { Id = new BodyId(mail.To), Place = place }, new Knock(mail.To));
        });
        game.OnMessage<Knock, Knocks>(static (c, knock, ref knocks) =>
        {
            if (++knocks.Count % 4 == 0)
                c.Log($"{knock.To} has {knocks.Count}");
        });
    }));

    [Action(1)]
    private record struct Mail(ulong To, int Copies, int MetresFurther = 0);

    [Message(1)]
    private record struct Knock(ulong To);

    [Component(1, Seen.Never)]
    private record struct Knocks(int Count);
}
