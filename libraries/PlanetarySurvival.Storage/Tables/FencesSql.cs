namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>region_fences</c> and <c>mesh_generation</c>.</summary>
public static class FencesSql
{
    public const string Close = "UPDATE region_fences SET incarnation = $2 WHERE region = ANY($1)";
    public const string IsHeld = "SELECT 1 FROM region_fences WHERE region = $1 AND epoch = $2 AND incarnation = $3";
    public const string Read = "SELECT region, epoch, incarnation FROM region_fences WHERE region = ANY($1)";

    /// <summary>Notes a sign of life of a mesh, given its generation and id. It changes no row if another mesh has replaced it.</summary>
    public const string KeepAlive =
        """
        INSERT INTO mesh_generation (id, generation, mesh, alive_at) VALUES (1, $1, $2, now())
        ON CONFLICT (id) DO UPDATE
        SET generation = greatest(mesh_generation.generation, excluded.generation), mesh = excluded.mesh, alive_at = excluded.alive_at
        WHERE mesh_generation.mesh IN (excluded.mesh, '00000000-0000-0000-0000-000000000000')
            OR mesh_generation.generation < excluded.generation
        """;

    /// <summary>Writes the fences of arrays of regions, epochs and incarnations.</summary>
    public const string RaiseAll =
        """
        INSERT INTO region_fences (region, epoch, incarnation, updated_at)
        SELECT unnest($1::INT8[]), unnest($2::INT8[]), unnest($3::UUID[]), now()
        ON CONFLICT (region) DO UPDATE SET epoch = excluded.epoch, incarnation = excluded.incarnation, updated_at = excluded.updated_at
        """;

    // Fences without a generation are those of a mesh from before there were any.
    public const string ReadActiveMesh =
        """
        SELECT (SELECT mesh FROM mesh_generation WHERE id = 1), (SELECT alive_at FROM mesh_generation WHERE id = 1), coalesce(
            (SELECT generation + 1 FROM mesh_generation WHERE id = 1),
            (SELECT CASE WHEN EXISTS (SELECT 1 FROM region_fences) THEN 1 ELSE 0 END))
        """;

    public const string BeginGeneration =
        """
        INSERT INTO mesh_generation (id, generation, mesh, begun_at) VALUES (1, $1, $2, now())
        ON CONFLICT (id) DO UPDATE SET generation = excluded.generation, mesh = excluded.mesh, begun_at = excluded.begun_at
        WHERE mesh_generation.generation = excluded.generation - 1
        """;

    /// <summary>Keeps the active mesh's leader from writing until the transaction ends, and returns its mesh.</summary>
    public const string LockMesh = "UPDATE mesh_generation SET generation = generation WHERE id = 1 RETURNING mesh";

    public const string NameMesh = "UPDATE mesh_generation SET mesh = $1 WHERE id = 1 RETURNING generation, alive_at";

    /// <summary>Unlike an operator's forfeit, it lets no journal help: the replaced servers may go on writing theirs.</summary>
    public const string ForfeitEveryJournal =
        "UPDATE region_journals SET journal = 0, forfeited_by = $1, forfeited_at = now() WHERE journal <> 0 RETURNING region, server";

    public const string LogEverybodyOut = "UPDATE public.players SET online_incarnation = NULL WHERE online_incarnation IS NOT NULL";
}
