using System.Net;

namespace PlanetarySurvival.Gossip;

/// <summary>One start of one program that gossips.</summary>
/// <param name="Incarnation">This start of the process. A restart is another member, so nothing said about the former touches it.</param>
/// <param name="Name">The resource's name, such as game-server-0.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Address">Where it gossips.</param>
public sealed record GossipMember(Guid Incarnation, string Name, GossipKind Kind, IPEndPoint Address);

/// <summary>Who a process is among those that gossip.</summary>
/// <param name="Name">The resource's name: 1 to 64 ASCII letters, digits, '-', '.' and '_'.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Incarnation">This start of the process.</param>
public sealed record GossipIdentity(string Name, GossipKind Kind, Guid Incarnation)
{
    internal GossipMember At(IPEndPoint address) => new(Incarnation, Name, Kind, address);
}

/// <summary>What a member is. The values are sent.</summary>
public enum GossipKind : byte
{
    /// <summary>Owns regions.</summary>
    GameServer = 1,

    /// <summary>Decides who owns regions.</summary>
    Coordinator = 2,
}

/// <summary>What is said about a member. The values are sent; of two that are said of the same life, the higher counts.</summary>
public enum GossipState : byte
{
    /// <summary>It answers.</summary>
    Alive = 1,

    /// <summary>Somebody got no answer; it has time to object.</summary>
    Suspect = 2,

    /// <summary>It did not object. That is a strong hint and no proof (rule L5).</summary>
    Dead = 3,

    /// <summary>It said goodbye, or another process listens at its address.</summary>
    Left = 4,
}
