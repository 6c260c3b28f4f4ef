using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Players read copies of named entities, as the cookbook's parties do.</summary>
public sealed class SubscriptionTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly WorldPosition SouthPole = GameRig.Planet.Surface(WorldPosition.FromMetres(-10, -9000, -10));
    private static readonly JoinParty Join = new(new ShortText("Poles"));

    private readonly GameRig _rig = new(GameDefinition.Of<CookbookGame>(), places: [.. GameRig.Core, SouthPole]);

    [Fact]
    public void Members_see_each_other_across_the_planet_and_a_stranger_is_sent_nothing()
    {
        var (founder, guest, stranger) = (Enter(), Enter(), Enter());
        founder.Perform(Join);
        founder.Perform(Join, guest.Id);
        guest.Perform(Join);
        stranger.Perform(Join);
        stranger.Perform(Join, founder.Id);

        guest.Perform(new Travel());
        _rig.Run(8 * Second);

        var markers = PartyOf(founder).Markers;
        Assert.Equal((founder.Id, guest.Id, default(EntityId)), (Player(markers[0]), Player(markers[1]), markers[2].Member));
        Assert.InRange(markers[1].Place.DistanceMetres(guest.Place), 0, 20);
        Assert.Equal((0, true), (Parties.RowOf(PartyOf(guest), founder.Id), guest.Place.Y < 0));
        Assert.True(stranger.Components.Of(stranger.Own<Membership>().Party.Id).IsEmpty);
        Assert.Empty(_rig.Failures);

        static PlayerId Player(Marker marker) => new(marker.Member.Value);
    }

    [Fact]
    public void A_copy_comes_again_after_a_login_and_is_taken_back_from_a_player_who_may_no_longer_read_it()
    {
        var (founder, guest) = (Enter(), Enter());
        founder.Perform(Join);
        founder.Perform(Join, guest.Id);
        guest.Perform(Join);
        guest.Leave();
        guest = _rig.Rejoin(guest);
        _rig.Run(2 * Second);
        Assert.Equal(1, Parties.RowOf(PartyOf(guest), guest.Id));
        Assert.True(guest.Components.HasAddressOf(guest.Own<Membership>().Party.Id, guest.Id));

        guest.Perform(new JoinParty());
        guest.Perform(Join);
        _rig.Run(3 * Second);

        Assert.Equal((-1, -1), (Parties.RowOf(PartyOf(founder), guest.Id), Parties.RowOf(PartyOf(guest), founder.Id)));
    }

    [Fact]
    public void A_handler_reads_only_what_is_shown_and_waits_for_a_recent_copy()
    {
        var rig = new GameRig(Scores(game => game.Subscribe<Follows>()), places: GameRig.Core);
        var player = rig.Join(GameRig.Beside(10, 10));
        player.Perform(new Follow());
        rig.Run(3 * Second);

        Assert.Equal((ActionRefusal.None, "1"), (player.Perform(new Look()), rig.Lines.Single()));
        Assert.Equal([2, 1, 1], player.Components.Of(player.Own<Follows>().Board.Id).ToArray());

        rig.Polls = false;
        rig.Run(11 * Second);
        Assert.Equal(ActionRefusal.TooSoon, player.Perform(new Look()));
    }

    [Fact]
    public void A_wrong_declaration_is_named()
    {
        Assert.Contains("needs an EntityAddress", Problem(game => game.Subscribe<Score>()), StringComparison.Ordinal);
        Assert.Contains("more than 4 addresses", Problem(game => game.Subscribe<Follows>().Subscribe<Four>()), StringComparison.Ordinal);
        Assert.Contains("no named type", Problem(game => game.AllowSubscriber<Follows>((_, _) => true)), StringComparison.Ordinal);

        static string Problem(Action<GameBuilder> define) => Assert.Throws<InvalidOperationException>(() => Scores(define)).Message;
    }

    private static Party PartyOf(RigPlayer player) => player.Read<Party>(player.Own<Membership>().Party.Id);

    private static GameDefinition Scores(Action<GameBuilder> define) => new(new InlineGame(game =>
    {
        game.Players.With<Follows>();
        game.Named(1, "board").With<Score>().With<Secret>();
        game.OnAction<Follow>((c, _) => c.Post(c.Get<Follows>().Board = c.Named("board", "all"), new Point()));
        game.OnAction<Look>((c, _) => c.Log($"{c.Read<Score>(c.Get<Follows>().Board.Id)?.Points}"));
        game.OnMessage<Point, Score>((c, _, ref score) => c.Get<Secret>().Value = ++score.Points);
        define(game);
    }));

    private RigPlayer Enter() => _rig.Join(GameRig.Beside(10, 10));

    [Component(1, Seen.BySelf)]
    private record struct Follows(byte Before, EntityAddress Board);

    [Component(2, Seen.Nearby)]
    private record struct Score(byte Points);

    [Component(3, Seen.Never)]
    private record struct Secret(byte Value);

    [Component(4, Seen.BySelf)]
    private record struct Four(EntityAddress First, EntityAddress Second, EntityAddress Third, EntityAddress Fourth);

    [Action(1)]
    private record struct Follow;

    [Action(2)]
    private record struct Look;

    [Message(1)]
    private record struct Point;
}
