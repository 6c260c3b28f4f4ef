namespace Aspire.Hosting;

/// <summary>What a service may do with its API key. Admin includes Operator, which includes the other two.</summary>
public enum MeshRole
{
    /// <summary>Reads the state of the mesh.</summary>
    Service,

    /// <summary>Grants items, moderates players and drains servers.</summary>
    Operator,

    /// <summary>Manages keys, activates a game and reads the audit log.</summary>
    Admin,

    /// <summary>Grants items and reads grants, and nothing else.</summary>
    Shop,
}
