using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>A frame that gives a player or an entity to the target. Each repetition has the same state.</summary>
internal interface ICommit;

/// <summary>
/// A player, with the source's epoch and the body relative to the target region, and its packed <see cref="TimeBudget"/>.
/// </summary>
internal readonly record struct TransferCommit(TransferId Id, RegionId Cell, uint Time, PlayerRecord Player, Teleport? Teleport)
    : IPeerFrame<TransferCommit>, ICommit
{
    public static byte Kind => 4;

    public static bool IsUrgent => true;

    public static int VariableBytes(in TransferCommit frame) => PlayerRecord.SizeMax + frame.Player.Extension.Bytes.Length;

    public static TransferCommit Read(ref WireReader reader)
    {
        var commit = new TransferCommit(TransferId.Read(ref reader), reader.Region(), reader.UInt32(), PlayerRecord.Read(ref reader), null);
        return reader.Remaining == 0 || reader.Failed ? commit : commit with { Teleport = Teleport.Read(ref reader, commit.Player.Place) };
    }

    public void Write(ref WireWriter writer)
    {
        writer.Put(Id).Put(Cell).Put(Time);
        Player.Write(ref writer);
        Teleport?.Write(ref writer);
    }
}

/// <summary>Anything but a player, with its timers.</summary>
internal readonly record struct EntityCommit(
    TransferId Id, RegionId Cell, TransferPayload Payload, EntityRecord Entity, IReadOnlyList<GameTimer> Timers)
    : IPeerFrame<EntityCommit>, ICommit
{
    public static byte Kind => 11;

    public static int VariableBytes(in EntityCommit frame) => frame.Entity.SizeBound() + frame.Timers.Count * EntityFormat.SizeMax;

    public static EntityCommit Read(ref WireReader reader)
    {
        var timers = new List<GameTimer>();
        var commit = new EntityCommit(
            TransferId.Read(ref reader), reader.Region(), TransferPayload.Read(ref reader, out var entity), entity, timers);
        while (reader is { Remaining: > 0, Failed: false })
        {
            if (EntityFormat.Read(ref reader) is { HasBody: false } row && BodilessFormat.Read(row) is GameTimer timer)
                timers.Add(timer);
            else
                reader.Fail();
        }

        return commit;
    }

    public void Write(ref WireWriter writer)
    {
        writer.Put(Id).Put(Cell);
        Payload.Write(ref writer, Entity);
        foreach (var timer in Timers)
            timer.ToEntity().Write(ref writer);
    }
}

/// <summary>A player's arrival is durable, and the answer waits for the database.</summary>
internal readonly record struct TransferArrived(TransferId Id) : IPeerFrame<TransferArrived>
{
    public static byte Kind => 27;

    public static TransferArrived Read(ref WireReader reader) => new(TransferId.Read(ref reader));

    public void Write(ref WireWriter writer) => writer.Put(Id);
}

/// <summary>The target's decision.</summary>
internal readonly record struct TransferAnswer(TransferId Id, TransferDecision Decision) : IPeerFrame<TransferAnswer>
{
    public static byte Kind => 5;

    public static bool MayBeRelayed => true;

    public static TransferAnswer Read(ref WireReader reader) => new(TransferId.Read(ref reader), TransferDecision.Read(ref reader));

    public void Write(ref WireWriter writer) => writer.Put(Id).Put(Decision);
}

/// <summary>The source has applied the answer, and will not ask about an id below the lowest open one.</summary>
internal readonly record struct TransferClose(TransferId Id, TransferId LowestOpen) : IPeerFrame<TransferClose>
{
    public static byte Kind => 6;

    public static TransferClose Read(ref WireReader reader) => new(TransferId.Read(ref reader), TransferId.Read(ref reader));

    public void Write(ref WireWriter writer) => writer.Put(Id).Put(LowestOpen);
}

/// <summary>The source, at that epoch, asks what became of a transfer.</summary>
internal readonly record struct TransferQuery(TransferId Id, TransferIntent Intent, ulong Epoch) : IPeerFrame<TransferQuery>
{
    public static byte Kind => 7;

    public static bool MayBeRelayed => true;

    public static TransferQuery Read(ref WireReader reader) =>
        new(TransferId.Read(ref reader), TransferIntent.Read(ref reader), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Id).Put(Intent).Put(Epoch);
}

/// <summary>The sender's log entry that the next frame of a transfer depends on, and its round of checkpoints.</summary>
internal readonly record struct TransferCause(TransferId Id, LogPosition Cause, ulong Round) : IPeerFrame<TransferCause>
{
    public static byte Kind => 19;

    public static TransferCause Read(ref WireReader reader) =>
        new(TransferId.Read(ref reader), LogPosition.Read(ref reader), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Id).Put(Cause).Put(Round);
}

/// <summary>The sender needs a link to the receiver.</summary>
internal readonly record struct LinkWanted : IPeerFrame<LinkWanted>
{
    public static byte Kind => 23;

    public static bool MayBeRelayed => true;

    public static LinkWanted Read(ref WireReader reader) => default;

    public void Write(ref WireWriter writer)
    {
    }
}
