namespace PlanetarySurvival.Simulation.Players;

/// <summary>The body is an input packet that a client has sent to its former server. The epoch is the player's at the receiver.</summary>
internal readonly record struct ForwardedInputs(PlayerId Player, ulong Session, ulong Epoch) : IPeerFrame<ForwardedInputs>
{
    public static byte Kind => 28;

    public static ForwardedInputs Read(ref WireReader reader) => new(reader.Player(), reader.UInt64(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Player).Put(Session).Put(Epoch);
}

/// <summary>The same for an input run, whose views count in the sender's ticks.</summary>
internal readonly record struct ForwardedRun(ForwardedInputs To, uint Tick) : IPeerFrame<ForwardedRun>
{
    public static byte Kind => 33;

    public static ForwardedRun Read(ref WireReader reader) => new(ForwardedInputs.Read(ref reader), reader.UInt32());

    public void Write(ref WireWriter writer) => writer.Put(To).Put(Tick);
}

/// <summary>A player who was handed over has logged out.</summary>
internal readonly record struct LoggedOut(PlayerId Player, ulong Session) : IPeerFrame<LoggedOut>
{
    public static byte Kind => 34;

    public static LoggedOut Read(ref WireReader reader) => new(reader.Player(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Player).Put(Session);
}
