namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>Something that a region logs, replicates and saves like an entity, but that has no body.</summary>
internal abstract class BodilessRecord(BodyId id, WorldPosition place)
{
    public BodyId Id { get; } = id;

    /// <summary>The place decides which part of a region has the record after a split.</summary>
    public WorldPosition Place { get; } = place;

    /// <summary>The message that it is or holds, if any.</summary>
    public virtual Message? Content => null;

    public virtual Stock Items => Content?.Items ?? default;
}
