namespace PlanetarySurvival.Gossip.Membership;

/// <summary>Bounds of what is sent and kept.</summary>
internal static class GossipLimits
{
    /// <summary>Bytes of a sealed datagram: passes every usual path unfragmented.</summary>
    public const int DatagramBytesMax = 1200;

    /// <summary>Bytes of the message within.</summary>
    public const int MessageBytesMax = DatagramBytesMax - GossipSeal.Overhead;

    /// <summary>Bytes of a member's name, which is ASCII.</summary>
    public const int NameBytesMax = 64;

    /// <summary>Members that are known at once, the dead included. At the bound a newcomer takes the place of one that is gone, or is not let in.</summary>
    public const int MembersMax = 2048;

    /// <summary>Who accuses a suspect: the first, and the three independent confirmations after which its time does not shrink any more.</summary>
    public const int AccusersMax = 4;

    /// <summary>Members that hear a goodbye from who leaves.</summary>
    public const int FarewellsMax = 16;

    /// <summary>Questions of others that are passed on at the same time; further ones are not.</summary>
    public const int RelaysMax = 64;
}
