using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>What a player may read of one named entity. Only the player's present server has it.</summary>
internal sealed class Subscription
{
    /// <summary>None if the player has no address here, or no recent copy.</summary>
    public EntityId Id { get; set; }

    public EntityType? Type { get; set; }

    /// <summary>Empty if the entity does not exist, or the player may not read it.</summary>
    public EntityComponents Visible;

    /// <summary>Rises when the client needs it again.</summary>
    public uint Version { get; set; }

    /// <summary>When the copy was read from the database.</summary>
    public long LoadedAt { get; set; }
}

internal static class SubscriptionsPart
{
    private static readonly Part<Player, List<Subscription>> Part = new(_ => []);

    extension(Player player)
    {
        /// <summary>One for each of the game's addresses, from the player's first subscription on.</summary>
        public List<Subscription> Subscriptions => Part.Of(player);
    }
}
