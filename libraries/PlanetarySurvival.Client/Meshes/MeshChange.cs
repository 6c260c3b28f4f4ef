namespace PlanetarySurvival.Client.Meshes;

/// <summary>Meshes and their replacements, which belong in the same frame. Either may be none.</summary>
internal sealed record MeshChange(Queue<TerrainMesh> Removed, Queue<TerrainMesh> Added);
