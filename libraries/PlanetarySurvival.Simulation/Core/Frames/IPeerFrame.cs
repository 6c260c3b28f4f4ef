namespace PlanetarySurvival.Simulation.Core;

/// <summary>
/// A message from one simulation to another: a byte for its kind, then its fields, then for some kinds a body. Its feature registers a
/// handler with the <see cref="FrameRouter"/>.
/// </summary>
internal interface IPeerFrame<TSelf> : IWritable
    where TSelf : struct, IPeerFrame<TSelf>
{
    /// <summary>The first byte. No two frames have the same.</summary>
    static abstract byte Kind { get; }

    /// <summary>Whether players wait for it, so that the receiver should react before its next tick.</summary>
    static virtual bool IsUrgent => false;

    /// <summary>Whether the coordinator may carry it while the link is down. It must then be safe to repeat and to reorder.</summary>
    static virtual bool MayBeRelayed => false;

    /// <summary>Whether a receiver that is behind leaves it out, so that it never fills a link's queue.</summary>
    static virtual bool IsDroppable => false;

    /// <summary>Room for its fields of variable size. Those of fixed size need no mention.</summary>
    static virtual int VariableBytes(in TSelf frame) => 0;

    static abstract TSelf Read(ref WireReader reader);
}

internal interface IWritable
{
    void Write(ref WireWriter writer);
}
