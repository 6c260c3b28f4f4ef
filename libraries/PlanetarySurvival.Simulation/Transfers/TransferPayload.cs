using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>
/// What the entity in a transfer is to its target. Only the commit says so. The source's next owner takes it for an <see cref="Entity"/>:
/// it then has arrived already, or stays where it is.
/// </summary>
/// <remarks>
/// On the wire, after the entity: player (8), sequence (4), size (1), X, Y, Z (24), who dropped the entity (8) and the structure (8), with
/// zeros where a kind has no such field. The unearned units are in X. Y has the kind, hand, item and size of a completed action, from
/// its lowest byte on. The hand of a fill is the highest bit of its size.
/// </remarks>
internal abstract record TransferPayload
{
    /// <summary>An entity that goes on in the target region.</summary>
    public sealed record Entity : TransferPayload;

    /// <summary>An entity of the game that is teleported. It is sent as it will be at that place.</summary>
    public sealed record Relocation(WorldPosition Place) : TransferPayload;

    /// <summary>
    /// A message of the game, which the target delivers. The place selects the target's part; the target does not read it.
    /// </summary>
    public sealed record Message(WorldPosition? Place = null) : TransferPayload;

    /// <summary>Items for a player, who asked for them with that input. Unearned units give no experience.</summary>
    public sealed record Items(PlayerId Player, uint Sequence, uint UnearnedUnits = 0) : TransferPayload
    {
        /// <summary>The action that the arrival completes, without its offset and target. Of several item drops only one has it.</summary>
        public PlayerAction Completes { get; init; }
    }

    /// <summary>Material with which a player fills a ball. Its size is the radius in 1/16 m.</summary>
    public sealed record Fill(PlayerId Player, uint Sequence, byte Size, WorldPosition Place, Hand Hand) : TransferPayload;

    /// <summary>A conveyor's load for a structure.</summary>
    public sealed record Parcel(BodyId Structure, WorldPosition Place) : TransferPayload;

    /// <summary>The player that the items belong to; none for the other kinds.</summary>
    public PlayerId Owner => (this as Items)?.Player ?? (this as Fill)?.Player ?? default;

    /// <summary>Where the payload is used; null if that is where the entity is.</summary>
    public WorldPosition? Destination =>
        (this as Fill)?.Place ?? (this as Parcel)?.Place ?? (this as Relocation)?.Place ?? (this as Message)?.Place;

    public static TransferPayload Read(ref WireReader reader, out EntityRecord entity)
    {
        entity = EntityFormat.Read(ref reader);
        var player = reader.Player();
        var sequence = reader.UInt32();
        var size = reader.Byte();
        var fill = new Fill(player, sequence, (byte)(size & 127), reader.Place(), (Hand)(size >> 7));
        entity = entity with { DroppedBy = reader.Player() };
        var structure = new BodyId(reader.UInt64());
        TransferPayload payload = structure != default ? new Parcel(structure, fill.Place)
            : fill.Size > 0 ? fill
            : !fill.Player.IsNone ? new Items(fill.Player, fill.Sequence, (uint)fill.Place.X) { Completes = Unpack(fill.Place.Y) }
            : !entity.HasBody ? new Message(fill.Place)
            : entity.Motion != EntityMotion.None && fill.Place != default ? new Relocation(fill.Place)
            : new Entity();
        if (!entity.IsDrop && payload is not (Entity or Message or Relocation))
            reader.Fail();
        return payload;
    }

    public void Write(ref WireWriter writer, in EntityRecord entity)
    {
        var place = Destination ?? (this is Items items ? new WorldPosition(items.UnearnedUnits, Pack(items.Completes), 0) : default);
        (this is Relocation ? entity.At(place) : entity).Write(ref writer);
        writer.Put(Owner).Put((this as Items)?.Sequence ?? (this as Fill)?.Sequence ?? 0u);
        writer.Byte((byte)(this is Fill fill ? fill.Size | (int)fill.Hand << 7 : 0));
        writer.Put(place).Put(entity.DroppedBy).Put((this as Parcel)?.Structure.Value ?? 0UL);
    }

    private static long Pack(in PlayerAction action) =>
        (long)action.Kind | (long)action.Hand << 8 | (long)action.Item.Number << 16 | (long)action.Size << 24;

    private static PlayerAction Unpack(long bits) =>
        new((PlayerActionKind)(byte)bits, (Hand)(bits >> 8 & 1), new Item((byte)(bits >> 16)), (byte)(bits >> 24), 0, 0, 0, 0);
}

/// <summary>A later folder's part in the transfers of its own kinds of payload.</summary>
internal interface ICargoHandler
{
    /// <summary>At the target: uses what a commit brings. False refuses it and changes nothing; null leaves it to other handlers.</summary>
    bool? TryReceive(OwnedRegion region, string from, in EntityCommit commit);

    /// <summary>At the source: an entity has arrived.</summary>
    void Arrived(TransferPayload payload)
    {
    }

    /// <summary>At the source: takes back an item drop that did not arrive. False if it stays where it is.</summary>
    bool TryPutBack(OwnedRegion region, in EntityRecord drop, TransferPayload payload) => false;
}
