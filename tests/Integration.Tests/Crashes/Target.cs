namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Whom a trial hits.</summary>
internal enum Target
{
    /// <summary>A minute in which nothing happens.</summary>
    Nobody,

    /// <summary>A game server that owns regions, each in turn.</summary>
    Owner,

    /// <summary>The coordinator that leads.</summary>
    Leader,

    /// <summary>The database.</summary>
    Database,

    /// <summary>The database, which does not answer for a minute.</summary>
    DatabaseForAMinute,

    /// <summary>Redis.</summary>
    Cache,

    /// <summary>All game servers, all coordinators, the database and Redis at once.</summary>
    Everything,
}
