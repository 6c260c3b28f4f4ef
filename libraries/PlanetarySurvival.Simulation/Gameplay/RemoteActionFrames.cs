using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Gameplay;

/// <summary>A player of the source region digs, takes or trades in the target region. It is sent once the input is durable.</summary>
internal readonly record struct RemoteActionRequest(
    RegionId Source, ulong Epoch, RegionId Target, PlayerId Player, ulong PlayerEpoch, uint Sequence, PlayerAction Action,
    WorldPosition Place) : IPeerFrame<RemoteActionRequest>
{
    public static byte Kind => 13;

    public static RemoteActionRequest Read(ref WireReader reader) =>
        new(
            reader.Region(), reader.UInt64(), reader.Region(), reader.Player(), reader.UInt64(), reader.UInt32(),
            PlayerAction.Read(ref reader), reader.Place());

    public void Write(ref WireWriter writer)
    {
        writer.Put(Source).Put(Epoch).Put(Target).Put(Player).Put(PlayerEpoch).Put(Sequence);
        Action.Write(ref writer);
        writer.Put(Place);
    }
}

/// <summary>The result of a request or a fill, and how many item drops follow it.</summary>
internal readonly record struct RemoteActionAnswer(PlayerId Player, byte Drops, ActionAnswer Answer) : IPeerFrame<RemoteActionAnswer>
{
    public static byte Kind => 14;

    public static int VariableBytes(in RemoteActionAnswer frame) =>
        ActionAnswer.SizeMax + frame.Answer.GainedBag.Size + frame.Answer.ContentsBag.Size;

    public static RemoteActionAnswer Read(ref WireReader reader)
    {
        var player = reader.Player();
        var drops = reader.Byte();
        if (!ActionAnswer.TryRead(reader.Bytes(reader.Remaining), out var answer))
            reader.Fail();
        return new(player, drops, answer);
    }

    public void Write(ref WireWriter writer)
    {
        Span<byte> answer = stackalloc byte[VariableBytes(this)];
        writer.Put(Player).Put(Drops).Bytes(answer[..Answer.Write(answer)]);
    }
}
