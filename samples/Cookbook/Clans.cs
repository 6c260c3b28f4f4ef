using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>The first member has founded the clan. Its coins are the items that it holds.</summary>
[Component(12, Seen.Nearby)]
public record struct Clan(Members Members);

[InlineArray(16)]
public struct Members
{
    private EntityId _first;
}

/// <summary>The clan that a player has dealt with last. The player can read it only while it is a member.</summary>
[Component(26, Seen.BySelf)]
public record struct Allegiance(EntityAddress Clan);

/// <summary>The player deposits or withdraws coins, or invites the player who is the action's target.</summary>
[Action(7)]
public record struct UseClan(ShortText Name, ClanWish Wish, ushort Coins);

[Message(8, MayExpire = true)]
public record struct ClanRequest(ClanWish Wish, ushort Coins, EntityId Guest);

public enum ClanWish : byte
{
    Deposit,
    Withdraw,
    Invite,
}

/// <summary>
/// A clan is a named entity, so all servers agree on its treasury. The first deposit founds it, and it owns its members' bases.
/// </summary>
public static class Clans
{
    /// <summary>Clans last, and a world has room for about 8,000 named entities, so founding one has a price.</summary>
    public const ushort FirstDepositMin = 10;

    public static void Define(GameBuilder game)
    {
        game.Named(4, "clan").With<Clan>().HoldsItems(kinds: 1);
        game.Subscribe<Allegiance>().AllowSubscriber<Clan>((c, clan) => Has(clan.Members, c.Self));
        game.BuildsFor(c => c.Get<Allegiance>().Clan.Id is var id && c.Read<Clan>(id) is not null ? id : default);
        game.OnAction<UseClan>(Ask);
        game.OnMessage<ClanRequest, Clan>(Decide);
    }

    private static bool Has(Members members, EntityId player) => ((ReadOnlySpan<EntityId>)members).Contains(player);

    private static void Ask(GameContext c, UseClan use)
    {
        // A name of invisible characters is empty too.
        var name = CanonicalName.Of(use.Name);
        var request = new ClanRequest(use.Wish, use.Coins, c.Target);
        if (name.Length == 0)
            c.Refuse(ActionRefusal.Nothing);
        else if (!c.Post(c.Named("clan", name), request, "coin", use.Wish == ClanWish.Deposit ? use.Coins : 0u))
            c.Refuse(ActionRefusal.NotCarried);
        else
            c.Get<Allegiance>().Clan = c.Named("clan", name);
    }

    private static void Decide(GameContext c, ClanRequest request, ref Clan clan)
    {
        var all = clan.Members;
        Span<EntityId> members = all;
        if (members[0].IsNone && request is { Wish: ClanWish.Deposit, Coins: >= FirstDepositMin } && c.Take("coin", FirstDepositMin))
            members[0] = c.Sender;

        // A stranger's deposit goes straight back.
        if (request.Wish == (members.Contains(c.Sender) ? ClanWish.Withdraw : ClanWish.Deposit))
            c.Post(c.SenderAddress, new Parcel(), "coin", request.Coins);
        else if (request is { Wish: ClanWish.Invite, Guest.IsPlayer: true } && c.Sender == members[0] &&
            !members.Contains(request.Guest) && members.IndexOf(default(EntityId)) is >= 0 and var free)
            members[free] = request.Guest;
        clan.Members = all;
    }
}
