using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>
/// Gives players copies of the named entities that they subscribe to (rule G10). A server polls their saved rows, so an entity keeps no
/// list of subscribers, costs the same with one or a million, and can be read while its region is inactive.
/// </summary>
internal sealed class Subscriptions(TickContext context, OwnedRegions regions, PlayerRoster players)
{
    /// <summary>Handlers wait rather than decide by an older copy.</summary>
    private const long ValidMicroseconds = 10_000_000;

    private const uint TicksPerCheck = 9;

    private readonly Dictionary<EntityId, (EntityRecord? Entity, long LoadedAt)> _copies = [];
    private uint _version;

    /// <summary>One of a player's addresses; none if that is no named entity.</summary>
    public static EntityAddress AddressOf(Player player, (byte Component, int Offset) field) =>
        EntityAddress.In(ComponentBlock.Find(player.Game.Components, field.Component), field.Offset) is { NamedType: > 0 } address
            ? address
            : default;

    /// <summary>Adds the rows that the next poll is to read.</summary>
    public void AddWanted(HashSet<(RegionId Cell, ulong Id)> rows)
    {
        foreach (var field in context.Game?.Subscriptions ?? [])
        {
            foreach (var player in players.All)
            {
                if (AddressOf(player, field) is { Id.IsNone: false } address)
                    rows.Add((RegionId.At(address.Place, RegionId.LevelMax), address.Id.Value));
            }
        }
    }

    /// <summary>Takes over the rows that were requested at a time of the lease clock.</summary>
    public void Loaded(IReadOnlyList<(RegionId Cell, ulong Id)> wanted, IReadOnlyList<EntitySave> rows, long requestedAt)
    {
        _copies.Clear();
        for (var i = 0; i < wanted.Count; i++)
            _copies[new EntityId(wanted[i].Id, IsPlayer: false)] = (null, requestedAt);
        for (var i = 0; i < rows.Count; i++)
        {
            // A malformed row keeps its region closed, which reports it. Its subscribers wait meanwhile.
            var id = new EntityId(rows[i].Id, IsPlayer: false);
            var reader = new WireReader(rows[i].State);
            if (EntityFormat.Read(ref reader) is var entity && reader.Complete)
                _copies[id] = (entity, requestedAt);
            else
                _copies.Remove(id);
        }
    }

    public void Step(GameDefinition game, Transaction transaction)
    {
        if (game.Subscriptions.Length == 0)
            return;

        foreach (var player in players.All)
        {
            if ((context.Tick + (uint)player.Id.Value) % TicksPerCheck != 0 || player is not { HasTransfer: false, Region.IsAuthoritative: true })
                continue;

            while (player.Subscriptions.Count < game.Subscriptions.Length)
                player.Subscriptions.Add(new Subscription());
            for (var i = 0; i < game.Subscriptions.Length; i++)
                Follow(player, player.Subscriptions[i], AddressOf(player, game.Subscriptions[i]).Id, game, transaction);
        }
    }

    private void Follow(Player player, Subscription subscription, EntityId id, GameDefinition game, Transaction transaction)
    {
        var isRecent = _copies.TryGetValue(id, out var copy) && context.Now - copy.LoadedAt <= ValidMicroseconds;
        if (isRecent && subscription.Id == id && subscription.LoadedAt == copy.LoadedAt)
            return;

        var former = subscription.Id;
        subscription.Id = default;
        if (!isRecent)
            return;

        // Only the entity's own region converts its components.
        var type = copy.Entity?.TypeIn(game) is { IsNamed: true } named ? named : null;
        var components = type is null ? default : copy.Entity!.Value.Components;
        if (type is { Replacements.Length: > 0 } && transaction.Changes.AreDue(components.Bytes, type))
        {
            regions.Destinations.Want(copy.Entity!.Value.Body.Place, player.Region);
            return;
        }

        foreach (var check in game.HandlersOf(PlayerEvent.ReadsCopy))
        {
            var bytes = ComponentBlock.Find(components.Bytes, check.Copied!.Number);
            var refusal = type?.Has(check.Copied) == true
                ? transaction.Run(player, [check], new() { Event = check.PlayerEvent }, bytes)
                : ActionRefusal.None;
            if (refusal == ActionRefusal.TooSoon)
                return;
            if (refusal != ActionRefusal.None)
                type = null;
        }

        var visible = new EntityComponents(
            type is null ? [] : game.Visible(components.Bytes, Seen.Nearby, stackalloc byte[ComponentBlock.EntityBytesMax]));
        if (former != id || !visible.Equals(subscription.Visible))
            subscription.Version = ++_version;
        subscription.Id = id;
        subscription.Type = type;
        subscription.Visible = visible;
        subscription.LoadedAt = copy.LoadedAt;
    }
}
