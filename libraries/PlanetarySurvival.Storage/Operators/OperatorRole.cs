namespace PlanetarySurvival.Storage;

/// <summary>What an API key lets its holder do. Admin includes Operator, which includes the other two.</summary>
public enum OperatorRole
{
    /// <summary>For programs: looks at everything and changes nothing.</summary>
    Service,

    /// <summary>Looks after players and servers.</summary>
    Operator,

    /// <summary>Gives keys to others, and reads what they did.</summary>
    Admin,
    /// <summary>Grants items and reads grants, and nothing else.</summary>
    Shop,
}
