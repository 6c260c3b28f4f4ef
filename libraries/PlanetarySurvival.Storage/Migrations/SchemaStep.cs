using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A migration that other programs depend on. They migrate independently, and <c>ops</c> also opens old backups.</summary>
public sealed record SchemaStep(string Program, int Number)
{
    public static readonly SchemaStep Identities = new("Gateway", 8);
    public static readonly SchemaStep BlocksMutesAndTeleports = new("Gateway", 9);
    public static readonly SchemaStep Deletions = new("Gateway", 12);
    public static readonly SchemaStep Players = new("GameServer", 1);
    public static readonly SchemaStep StructureEvents = new("GameServer", 13);

    /// <summary><c>player_mail</c>, <c>server_games</c>, and the columns for a game.</summary>
    public static readonly SchemaStep Game = new("GameServer", 14);

    /// <summary><c>retired_mail</c> and <c>region_lumps.saved_at</c>.</summary>
    public static readonly SchemaStep Aging = new("GameServer", 16);

    public static readonly SchemaStep Reports = new("GameServer", 17);

    /// <summary><c>region_lumps.built_by</c> and <c>removal_orders.region</c>.</summary>
    public static readonly SchemaStep Lookups = new("GameServer", 23);

    public static readonly SchemaStep Parcels = new("GameServer", 24);

    /// <summary><c>planet_parts</c> and <c>posts</c>.</summary>
    public static readonly SchemaStep Planets = new("GameServer", 25);

    /// <summary><c>world_settings.plants</c>, and the plants in <c>server_games</c>.</summary>
    public static readonly SchemaStep Plants = new("GameServer", 26);

    /// <summary><c>structure_events.is_piece</c>.</summary>
    public static readonly SchemaStep PieceEvents = new("GameServer", 27);

    /// <summary>Throws what the database throws.</summary>
    public async Task<bool> IsAppliedAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = connection.Command("SELECT 1 FROM schema_migration WHERE program = $1 AND number = $2", Program, Number);
        return await command.ExecuteScalarAsync(cancellation) is not null;
    }
}
