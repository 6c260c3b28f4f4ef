using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>When the builder or a friend was last seen at a structure; 0 until its first inspection has been set.</summary>
[Component(21, Seen.Never)]
public record struct Tended(long At);

[Message(13, MayExpire = true)]
public record struct Inspection;

/// <summary>
/// A structure is inspected once a day. It is mended while it is in use, and falls apart in five days once it is abandoned. The
/// pieces around a claim post share its fate.
/// </summary>
public static class Upkeep
{
    public const string Wall = "wall";
    public const int GraceDays = 7;

    private const uint DaysToRuin = 5;
    private const double HomeMetres = 30;

    public static void Define(GameBuilder game, TimeSpan day, int claimGraceDays = GraceDays)
    {
        foreach (var type in (string[])[Wall, "storage", "habitat", Claims.Post])
            game.Structure(type).With<Tended>();
        game.Every<Tended>(ticks: 180, (c, ref tended) => Watch(c, ref tended, (long)day.TotalMilliseconds));
        game.OnMessage<Inspection, Tended>((c, _, ref tended) => Inspect(c, tended, (long)day.TotalMilliseconds, claimGraceDays));
    }

    // A system runs only while a player is near. That also finds the structures which are older than this rule.
    private static void Watch(GameContext c, ref Tended tended, long day)
    {
        // Only once a day, because each change of a component is logged.
        if (c.Self.Owner.IsNone || c.Now - tended.At < day)
            return;

        if (tended.At == 0)
            c.Post(c.Self, new Inspection(), at: c.Now + day);
        if (tended.At == 0 || (c.NearestPlayer(HomeMetres) is { } guest && c.HasAccess(c.Self, new PlayerId(guest.Id.Value))))
            tended.At = c.Now;
    }

    // After downtime it runs late and only once, so a world that was off has not fallen apart.
    private static void Inspect(GameContext c, Tended tended, long day, int claimGraceDays)
    {
        var condition = c.ConditionOf(c.Self)!.Value;
        var points = (condition.Strength + DaysToRuin - 1) / DaysToRuin;
        var isAbandoned = c.Now - tended.At > (condition.Type == Claims.Post ? claimGraceDays : GraceDays) * day;

        // On behalf of the post's owner, whom the claim lets do that.
        if (condition.Type == Claims.Post && isAbandoned)
            c.DamagePieces(c.Self.Place, Claims.RadiusMetres, points, by: c.Self.Owner);
        else if (condition.Type == Claims.Post)
            c.MendPieces(c.Self.Place, Claims.RadiusMetres, points, by: c.Self.Owner);

        if (isAbandoned)
            c.Damage(c.Self, points, by: default);
        else if (condition.Damage > 0)
            c.Mend(c.Self, points, by: default);

        c.Post(c.Self, new Inspection(), at: c.Now + day);
    }
}
