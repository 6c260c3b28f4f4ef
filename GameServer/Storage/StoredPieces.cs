using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Reads the pieces in stored chunks, whatever their kinds are. <c>ops</c> uses it too.</summary>
internal static class StoredPieces
{
    /// <summary>The pieces in a row of <see cref="ChunksSql"/>; null if it is malformed.</summary>
    public static Piece[]? In(NpgsqlDataReader row) => row[2] is not byte[] delta ? []
        : ChunkDelta.IsWellFormed(delta, out _) ? new ChunkScenery(ChunkDelta.SceneryIn(delta)).Pieces
        : null;
}
