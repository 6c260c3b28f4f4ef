namespace PlanetarySurvival.Hosting.Launch;

/// <summary>A world in the application's own database. Its values resolve once that database is up and has been accepted.</summary>
internal interface IExternalWorld
{
    /// <summary>The connection string for the mesh's programs.</summary>
    IValueProvider ConnectionString { get; }

    /// <summary>The folder of a journal or Raft log that belongs to this database.</summary>
    IValueProvider FolderOf(string part);
}
