using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>A party's members, and where they are. Their clients draw it on a map: <c>Read&lt;Party&gt;(membership.Party.Id)</c>.</summary>
[Component(24, Seen.Nearby)]
public record struct Party(Markers Markers);

public record struct Marker(EntityId Member, WorldPosition Place);

[InlineArray(6)]
public struct Markers
{
    private Marker _first;
}

/// <summary>The party that a player wants to be in. It can read the party only once that lists it.</summary>
[Component(25, Seen.BySelf)]
public record struct Membership(EntityAddress Party);

/// <summary>The player founds or joins a party, and invites the action's target. An empty name leaves the party.</summary>
[Action(14)]
public record struct JoinParty(ShortText Name);

/// <summary>A member adds or moves a marker, or takes its own away.</summary>
[Message(15, MayExpire = true)]
public record struct Mark(Marker Marker, bool Leaves);

/// <summary>The members of a party see each other's markers anywhere on the planet. Nobody else can.</summary>
public static class Parties
{
    private const double MovedMetres = 20;

    public static void Define(GameBuilder game)
    {
        game.Named(12, "party").With<Party>();
        game.Subscribe<Membership>().AllowSubscriber<Party>((c, party) => RowOf(party, c.Self) >= 0);
        game.OnAction<JoinParty>(Join);
        game.Every<Membership>(ticks: 180, Report);
        game.OnMessage<Mark, Party>(Change);
    }

    public static int RowOf(Party party, EntityId member)
    {
        var markers = party.Markers;
        return Array.FindIndex([.. markers], marker => marker.Member == member);
    }

    private static void Join(GameContext c, JoinParty join)
    {
        ref var membership = ref c.Get<Membership>();
        var party = CanonicalName.Of(join.Name) is { Length: > 0 } name ? c.Named("party", name) : default;
        if (!membership.Party.Id.IsNone && membership.Party != party)
            c.Post(membership.Party, new Mark(new Marker(c.Self, default), Leaves: true));
        if (!party.Id.IsNone)
            c.Post(party, new Mark(new Marker(c.Target.Id.IsPlayer ? c.Target : c.Self, c.Self.Place), Leaves: false));
        membership.Party = party;
    }

    private static void Report(GameContext c, ref Membership membership)
    {
        if (c.Read<Party>(membership.Party.Id) is { Markers: var markers } party &&
            markers[RowOf(party, c.Self)].Place.DistanceMetres(c.Self.Place) > MovedMetres)
            c.Post(membership.Party, new Mark(new Marker(c.Self, c.Self.Place), Leaves: false));
    }

    // A party without members is all zeros, and so does not exist.
    private static void Change(GameContext c, Mark mark, ref Party party)
    {
        var markers = party.Markers;
        var isEmpty = ((ReadOnlySpan<Marker>)markers).IndexOfAnyExcept(default(Marker)) < 0;
        var row = RowOf(party, mark.Marker.Member) is >= 0 and var own ? own : RowOf(party, default);
        if (row >= 0 && (RowOf(party, c.Sender) >= 0 || (isEmpty && mark.Marker.Member == c.Sender)))
            markers[row] = mark.Leaves ? default : mark.Marker;
        party.Markers = markers;
    }
}
