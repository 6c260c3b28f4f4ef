namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>Who or what goes from region to region: a player, or an entity of material.</summary>
/// <param name="Id">Of the player or the body.</param>
/// <param name="Epoch">A player's epoch k at the source; the target makes it k + 1. An entity has none: 0.</param>
internal readonly record struct Traveller(ulong Id, ulong Epoch) : IWritable
{
    public static Traveller Of(PlayerId player, ulong epoch) => new(player.Value, epoch);

    public static Traveller Of(BodyId entity) => new(entity.Value, 0);

    public bool IsEntity => Epoch == 0;

    public PlayerId Player => new(Id);

    public BodyId Entity => new(Id);

    public void Write(ref WireWriter writer) => writer.Put(Id).Put(Epoch);

    public static Traveller Read(ref WireReader reader) => new(reader.UInt64(), reader.UInt64());
}

/// <summary>What the log says of a transfer out of a region.</summary>
internal readonly record struct TransferIntent(Traveller Traveller, RegionId Target) : IWritable
{
    public void Write(ref WireWriter writer) => writer.Put(Traveller).Put(Target);

    public static TransferIntent Read(ref WireReader reader) => new(Traveller.Read(ref reader), reader.Region());
}

/// <summary>What the log says of a transfer into a region.</summary>
/// <param name="Arrived">False: refused for ever.</param>
/// <param name="Traveller">Who or what.</param>
internal readonly record struct TransferDecision(bool Arrived, Traveller Traveller) : IWritable
{
    public void Write(ref WireWriter writer) => writer.Put(Arrived).Put(Traveller);

    public static TransferDecision Read(ref WireReader reader) => new(reader.Bool(), Traveller.Read(ref reader));
}
