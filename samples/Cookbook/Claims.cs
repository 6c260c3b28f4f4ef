using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>Marks a claim post. It is a structure, because those never sleep, and neighbouring servers always know them.</summary>
[Component(1, Seen.Nearby)]
public record struct Claim;

/// <summary>How many of a player's claims have been taken away. The client shows a notice when it rises.</summary>
[Component(2, Seen.BySelf)]
public record struct Landowner(uint ClaimsLost);

[Message(1, MayExpire = true)]
public record struct ClaimLost;

/// <summary>Around a claim post, only its builder and the builder's friends dig, fill, build and break things.</summary>
public static class Claims
{
    public const string Post = "claim post";
    public const double RadiusMetres = 20;

    /// <summary>An action takes effect up to this far from its player.</summary>
    private const double ReachMetres = 10;

    public static void Define(GameBuilder game)
    {
        game.Structure(Post).With<Claim>();
        game.Players.With<Landowner>();
        game.BeforeAction(Protect);
        game.OnRemoved<Claim>(TellOwner);
        game.OnMessage<ClaimLost, Landowner>((_, _, ref owner) => owner.ClaimsLost++);
    }

    private static void Protect(GameContext c, BuiltInAction action)
    {
        // The post itself can be attacked. Otherwise an abandoned claim would stay for good.
        var isPost = action.Structure == Post;
        if (action.Kind is not (PlayerActionKind.Dig or PlayerActionKind.Fill or PlayerActionKind.Build or PlayerActionKind.Strike) ||
            (isPost && action.Kind == PlayerActionKind.Strike))
            return;

        foreach (var post in c.Near<Claim>(2 * RadiusMetres + ReachMetres))
        {
            // Claims never overlap, so nobody can crowd another's post out of the 32 that Near returns.
            var metres = post.Place.DistanceMetres(action.Place) - action.RadiusMetres;
            if (isPost && metres < 2 * RadiusMetres)
                c.Refuse(ActionRefusal.Blocked);
            else if (metres < RadiusMetres && !c.HasAccess(post))
                c.Refuse(ActionRefusal.NotOwner);
        }
    }

    private static void TellOwner(GameContext c, EntityRemoval removal, ref Claim _)
    {
        if (removal.Cause != RemovalCause.Dismantled)
            c.Post(c.Self.Owner, new ClaimLost());
    }
}
