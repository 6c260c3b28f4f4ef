namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>What the coordinator has asked a region's owner to do. Snapshots, gRPC and JSON have one flag for each request.</summary>
internal enum RegionIntent
{
    /// <summary>The owner keeps the region.</summary>
    None,

    /// <summary>The owner hands the region over to its in-sync replica, and releases it.</summary>
    Move,

    /// <summary>The owner saves and releases the region, which nobody needs. It gets no next owner.</summary>
    Retire,

    /// <summary>The owner quiesces and releases the region, so that its eight parts can replace it.</summary>
    Split,

    /// <summary>The owner quiesces and releases the region and its seven siblings, so that their parent can replace them.</summary>
    Merge,
}
