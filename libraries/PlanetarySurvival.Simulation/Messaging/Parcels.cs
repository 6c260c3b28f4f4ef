namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>The parcels that a region has lately deposited in the database, and its receipts for those that it has collected.</summary>
internal sealed class Parcels : RecordList<ParcelRecord>
{
    public const int CountMax = 4096;

    public int Room => CountMax - Count;
}

/// <summary>A record whose checkpoint also writes a row of the table <c>parcels</c> (rule G11).</summary>
internal abstract class ParcelRecord(BodyId id, WorldPosition place) : BodilessRecord(id, place)
{
    /// <summary>When its present owner first saw that it is saved.</summary>
    public uint? SavedTick { get; set; }
}

/// <summary>
/// A message or timer that waits in the database, where it takes no region's room. Its own region can no longer deliver it.
/// </summary>
/// <param name="inner">A <see cref="PendingMessage"/> or a <see cref="GameTimer"/>.</param>
/// <param name="cause">What the parcel waits for.</param>
/// <param name="dueAt">The running time, in milliseconds, from which the region at <see cref="Home"/> collects it.</param>
internal sealed class Parcel(BodilessRecord inner, ParcelCause cause, long dueAt) : ParcelRecord(inner.Id, inner.Place)
{
    public BodilessRecord Inner { get; } = inner;

    public ParcelCause Cause { get; } = cause;

    public long DueAt { get; } = dueAt;

    public Message Message => Inner.Content!.Value;

    public override Message? Content => Inner.Content;

    /// <summary>Whose region may collect it before it is due; none for nobody's.</summary>
    public EntityId Recipient => Cause == ParcelCause.Absence ? Message.To.Id : default;

    /// <summary>Where the parcel is collected when it is due. A game may have made up an address that no region can have.</summary>
    public WorldPosition Home => Cause == ParcelCause.Absence ? Message.Home
        : Message.IsUnderWay && !RegionId.At(Message.Destination).IsNone ? Message.Destination
        : Place;

    /// <summary>The smallest region at its home.</summary>
    public RegionId Cell => RegionId.At(Home, RegionId.LevelMax);
}

/// <summary>The values are stored.</summary>
internal enum ParcelCause : byte
{
    /// <summary>The parcel's recipient is a player who is offline or far away, or an entity in a player's hand. It is due when it expires.</summary>
    Absence = 1,

    /// <summary>The parcel's last attempt was in vain, and its region is crowded. It is due when the next attempt is.</summary>
    Pause = 2,
}

/// <summary>Says that a region has collected the parcel with this id. The content goes on under a new id.</summary>
internal sealed class Receipt(BodyId id, WorldPosition place) : ParcelRecord(id, place);
