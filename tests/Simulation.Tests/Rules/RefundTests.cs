using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>What comes back from an undelivered message reaches its sender or the sender's place, whoever has refused it.</summary>
public sealed class RefundTests
{
    private static readonly WorldPosition Home = GameRig.Beside(10, 10);
    private static readonly WorldPosition Far = GameRig.Beside(-300, 10);
    private static readonly BodyId Box = new(7);
    private static readonly BodyId FarBox = new(8);

    public enum Party : byte
    {
        Player,
        Entity,
        Structure,
        Named,
    }

    public enum Way : byte
    {
        Given,
        Carried,
        SentBack,
    }

    public static MatrixTheoryData<Party, Party, Way> Cases => new(Enum.GetValues<Party>(), Enum.GetValues<Party>(), Enum.GetValues<Way>());

    [Theory]
    [MemberData(nameof(Cases))]
    [Trait("Tier", "2")]
    public void A_refund_reaches_the_sender(Party from, Party to, Way way)
    {
        var game = Define(from, to, way);
        var rig = new GameRig(game, [Thing(game, from, Box, Home), Thing(game, to, FarBox, Far)], GameRig.Core);
        var player = rig.Join(GameRig.Beside(12, 10));
        rig.Join(GameRig.Beside(-303, 10));

        player.Perform(new Begin());
        rig.Run(ProtocolLimits.TickRate);
        rig.RunUntil(() => !rig.Messages.Any());
        rig.Run(5);

        var holder = rig.Entities.SingleOrDefault(entity => entity.Items(game.Content)[game.Content.ItemNamed("glass").Id] > 0);
        Assert.Empty(rig.Failures);
        Assert.Equal(3, rig.Units("glass") + player["glass"]);
        if (from == Party.Named)
            Assert.Equal(EntityAddress.Named(2, "sender").Id.Value, holder.Body.Id.Value);
        else if (way == Way.Given)
            Assert.InRange(holder.Body.Place.DistanceMetres(Home), 0, 4);
        else
            Assert.Equal(from == Party.Player ? default : Box, holder.Body.Id);
    }

    [Fact]
    public void What_is_sent_back_follows_a_player_who_has_moved_on()
    {
        var rig = new GameRig(Define(Party.Player, Party.Named, Way.SentBack), places: GameRig.Core);
        var player = rig.Join(Home);

        player.Perform(new Begin());
        player.Put(GameRig.Beside(600, 600));

        rig.RunUntil(() => player["glass"] == 3);
    }

    private static EntityRecord Thing(GameDefinition game, Party kind, BodyId id, WorldPosition place) =>
        kind == Party.Structure ? GameRig.Built(game, "storage", id.Value, place, owner: 1) : GameRig.Entity(game, "box", id.Value, place);

    private static GameDefinition Define(Party from, Party to, Way way) => new(new InlineGame(game =>
    {
        game.Players.With<Account>();
        game.Static(1, "box", BodyShape.Sphere(0.5f)).With<Account>().HoldsItems(1);
        game.Structure("storage").With<Account>().HoldsItems(1);
        game.Named(2, "guild").With<Account>().HoldsItems(1);
        game.OnAction<Begin>((c, _) => c.Post(
            from switch { Party.Player => c.Self, Party.Named => c.Named("guild", "sender"), _ => EntityAddress.Of(Box, Home) }, new Go()));
        game.OnMessage<Go, Account>((c, _, ref _) =>
        {
            var units = way == Way.Carried ? 3u : 0;
            c.Give("glass", units);
            EntityAddress recipient = to switch
            {
                Party.Player => new PlayerId(2),
                Party.Named => c.Named("guild", "recipient"),
                _ => EntityAddress.Of(FarBox, Far),
            };
            c.Post(recipient, new Payment(), "glass", units);
        });
        game.OnMessage<Payment, Account>((c, _, ref _) => c.Refuse(ActionRefusal.Blocked));
        game.OnMessage<Refund, Account>((c, _, ref _) => c.Give("glass", 3));
        game.OnUndelivered<Payment>((c, _) =>
        {
            if (way == Way.Given)
                c.Give("glass", 3);
            if (way == Way.SentBack)
                c.Send(c.Sender, new Refund());
        });
    }));

    [Component(1, Seen.Nearby)]
    private record struct Account;

    [Action(1)]
    private record struct Begin;

    [Message(1)]
    private record struct Go;

    [Message(2)]
    private record struct Payment;

    [Message(3)]
    private record struct Refund;
}
