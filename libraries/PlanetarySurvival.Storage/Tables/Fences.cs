namespace PlanetarySurvival.Storage;

/// <summary>
/// What rule L7 asks for after a restore: a database that goes back in time must not meet who knows a later one. All fences rise above every epoch there ever
/// was and belong to nobody, those of regions that have no row included; the coordinators go on above that.
/// </summary>
public static class Fences
{
    /// <summary>Reads the highest generation of any epoch. It begins at an epoch's bit 40 (<c>MeshLimits.GenerationShift</c>).</summary>
    public const string GenerationSql =
        "SELECT greatest(0, (SELECT max(generation) FROM public.mesh_generation), (SELECT max(epoch) >> 40 FROM public.region_fences))";

    private const string Nobody = "'00000000-0000-0000-0000-000000000000'";

    /// <summary>Statements for PostgreSQL and CockroachDB.</summary>
    /// <param name="known">The highest generation of the database that was replaced: the backup may be from before that, or restored a second time.</param>
    /// <remarks>
    /// Where that database was lost, the coordinators' log may have been begun anew since the backup, but not 16 times. Fence 0 stands for all space: regions
    /// that were first owned after the backup have no other. The journals on the servers' disks go on from rows of another time.
    /// </remarks>
    public static string Raise(long known) =>
        $"""
        {RaiseAboveAll(known)}
        UPDATE public.region_journals SET journal = 0, forfeited_by = 'restore', forfeited_at = now() WHERE journal <> 0;
        {FencesSql.LogEverybodyOut};
        """;

    /// <summary>The part of <see cref="Raise"/> that takes all regions from their servers, and the world from its mesh.</summary>
    public static string RaiseAboveAll(long known) =>
        $"""
        INSERT INTO public.mesh_generation (id, generation, mesh) VALUES (1, 0, {Nobody}) ON CONFLICT (id) DO NOTHING;
        UPDATE public.mesh_generation SET generation = 16 + greatest({known}, ({GenerationSql})), mesh = {Nobody}, begun_at = now() WHERE id = 1;
        INSERT INTO public.region_fences (region, epoch, incarnation) VALUES (0, 0, {Nobody}) ON CONFLICT (region) DO NOTHING;
        UPDATE public.region_fences SET epoch = (SELECT generation << 40 FROM public.mesh_generation WHERE id = 1), incarnation = {Nobody}, updated_at = now()
            WHERE true;
        """;
}
