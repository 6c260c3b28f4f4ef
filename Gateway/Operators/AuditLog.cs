using System.Security.Claims;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>What operators did, in the database. Entries have players' ids, and are shown with the names of those that exist.</summary>
internal sealed class AuditLog(NpgsqlDataSource database)
{
    /// <summary>The most that is read at a time.</summary>
    public const int TopMax = 1000;

    /// <summary>Notes what somebody is about to do. Throws what the database throws: what cannot be noted is not done.</summary>
    public Task NoteAsync(ClaimsPrincipal who, string did, string detail, CancellationToken cancellation) =>
        database.ChangeRowsAsync(AuditSql.Insert, [Guid.NewGuid(), who.Identity?.Name ?? "", did, detail], cancellation);

    /// <summary>The same for what is done to a player. The detail is deleted with that player.</summary>
    public Task NoteAsync(ClaimsPrincipal who, string did, PlayerId player, string detail, CancellationToken cancellation) =>
        database.ChangeRowsAsync(
            AuditSql.InsertAbout, [Guid.NewGuid(), who.Identity?.Name ?? "", $"{did} {player}", detail, (long)player.Value], cancellation);

    /// <summary>The newest entries before a time, the newest first.</summary>
    public Task<List<AuditEntry>> ReadAsync(DateTimeOffset before, int top, CancellationToken cancellation) =>
        database.ReadRowsAsync(AuditSql.Newest, [before.UtcDateTime, top], Read, cancellation);

    private static AuditEntry Read(NpgsqlDataReader row)
    {
        var did = row.IsDBNull(4)
            ? row.GetString(2)
            : row.GetString(2).Replace($"{row.GetInt64(4):x16}", row.GetString(5), StringComparison.Ordinal);
        return new AuditEntry(row.GetDateTime(0), row.GetString(1), did, row.GetString(3));
    }
}

/// <summary>An entry of the audit log: time, actor, action and detail.</summary>
internal sealed record AuditEntry(DateTime At, string Who, string Did, string Detail);
