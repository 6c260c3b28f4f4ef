namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>Bounds of the mesh state. A command that would pass one is ignored; who asked is told so at the edge.</summary>
internal static class MeshLimits
{
    /// <summary>Epochs and revisions have their generation above these bits. The database keeps 63 in all, and browsers count exactly up to 53.</summary>
    public const int GenerationShift = 40;

    /// <summary>Servers that are known at once, the dead included.</summary>
    public const int ServersMax = 1024;

    /// <summary>Active regions.</summary>
    public const int RegionsMax = 32_768;

    /// <summary>Former owners of one region; a region that had more take-overs without one opening waits for the newest of them.</summary>
    public const int FormerOwnersMax = 64;

    /// <summary>Incarnations that are remembered as replaced, gone or dead, so that a late request of theirs cannot bring them back.</summary>
    public const int RetiredIncarnationsMax = 256;

    /// <summary>Commands in one log entry.</summary>
    public const int CommandsPerEntryMax = 512;

    /// <summary>Regions in one release, counters in one record of them.</summary>
    public const int ItemsPerCommandMax = 1024;

    /// <summary>UTF-8 bytes of a server's name.</summary>
    public const int NameBytesMax = 64;

    /// <summary>UTF-8 bytes of a host or URL.</summary>
    public const int AddressBytesMax = 200;

    /// <summary>Of each kind: item drops, structures and a game's entities. The game servers enforce it.</summary>
    public const int EntitiesPerRegionMax = 1024;

    /// <summary>Isolated regions and players, and handlers that are switched off. Every reply to a heartbeat lists them.</summary>
    public const int IsolationsMax = 256;

    /// <summary>A handler's name, and the reason for an isolation.</summary>
    public const int TextBytesMax = 255;

    /// <summary>Names of handlers that a leader remembers.</summary>
    public const int HandlersMax = 4096;
}
