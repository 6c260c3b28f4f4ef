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
        database.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), who.Identity?.Name ?? "", did, detail], cancellation);

    /// <summary>The newest entries before a time, the newest first.</summary>
    public Task<List<AuditEntry>> ReadAsync(DateTimeOffset before, int top, CancellationToken cancellation) => database.ReadRowsAsync(
        AuditSql.Newest, [before.UtcDateTime, top], row => new AuditEntry(row.GetDateTime(0), row.GetString(1), row.GetString(2), row.GetString(3)),
        cancellation);
}

/// <summary>An entry of the audit log: time, actor, action and detail.</summary>
internal sealed record AuditEntry(DateTime At, string Who, string Did, string Detail);
