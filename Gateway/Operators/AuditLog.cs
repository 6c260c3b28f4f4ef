using System.Security.Claims;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>What operators did, in the database. Nothing here changes or deletes a row.</summary>
internal sealed class AuditLog(NpgsqlDataSource database)
{
    /// <summary>The most that is read at a time.</summary>
    public const int TopMax = 1000;

    /// <summary>Notes what somebody is about to do. Throws what the database throws: what cannot be noted is not done.</summary>
    public Task NoteAsync(ClaimsPrincipal who, string did, string detail, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var command = connection.Command(
                "INSERT INTO audit_log (id, who, did, detail) VALUES ($1, $2, $3, $4)", Guid.NewGuid(), who.Identity?.Name ?? "", did, detail);
            return await command.ExecuteNonQueryAsync(token);
        }, cancellation);

    /// <summary>The newest entries before a time, the newest first.</summary>
    public Task<List<AuditEntry>> ReadAsync(DateTimeOffset before, int top, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var command = connection.Command(
                "SELECT at, who, did, detail FROM audit_log WHERE at < $1 ORDER BY at DESC LIMIT $2", before.UtcDateTime, top);
            await using var reader = await command.ExecuteReaderAsync(token);
            var entries = new List<AuditEntry>();
            while (await reader.ReadAsync(token))
                entries.Add(new AuditEntry(reader.GetDateTime(0), reader.GetString(1), reader.GetString(2), reader.GetString(3)));
            return entries;
        }, cancellation);
}

/// <summary>An entry of the audit log: time, actor, action and detail.</summary>
internal sealed record AuditEntry(DateTime At, string Who, string Did, string Detail);
