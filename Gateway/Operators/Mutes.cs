using System.Security.Claims;
using Npgsql;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>Operators mute players. Game servers poll the table, and deliver no chat of a muted player.</summary>
internal static class Mutes
{
    public static void MapMutes(this WebApplication app)
    {
        var admin = app.MapGroup("/v1/admin").RequireAuthorization(AdmissionSetup.Operators).RequireRateLimiting(RateLimits.PerAddress);
        admin.MapPut("players/{name}/mute", MuteAsync)
            .WithSummary("Mute a player's chat").Accepts<OperatorOrder>("application/json")
            .Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
        admin.MapDelete("players/{name}/mute", LiftAsync)
            .WithSummary("Unmute a player").Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
        admin.MapGet("mutes", ListAsync).WithSummary("List the mutes that are in force").Produces<MutesReply>();
    }

    private static async Task<IResult> MuteAsync(
        string name, HttpContext context, ClaimsPrincipal user, AccountStore accounts, NpgsqlDataSource database, AuditLog audit, TimeProvider time,
        CancellationToken cancellation)
    {
        var (order, problem) = await OperatorOrder.ReadWithEndAsync(context, time);
        if (order is null)
            return problem!;
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        var until = (order.Until ?? OperatorOrder.Forever).UtcDateTime;
        await audit.NoteAsync(user, "mute", player, $"until {until:u}: {order.Reason}", cancellation);
        return await database.ChangeRowsAsync(MutesSql.Save, [(long)player.Value, until, order.Reason!], cancellation) > 0
            ? Results.NoContent()
            : Problems.NoPlayer(name);
    }

    private static async Task<IResult> LiftAsync(
        string name, ClaimsPrincipal user, AccountStore accounts, NpgsqlDataSource database, AuditLog audit, CancellationToken cancellation)
    {
        if (await accounts.FindSanctionedAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        await audit.NoteAsync(user, "unmute", player, "", cancellation);
        return await database.ChangeRowsAsync(MutesSql.Lift, [(long)player.Value], cancellation) > 0
            ? Results.NoContent()
            : Problems.Of(StatusCodes.Status404NotFound, $"{name.Trim()} is not muted.");
    }

    private static async Task<IResult> ListAsync(NpgsqlDataSource database, CancellationToken cancellation) => Results.Json(new MutesReply(
        await database.ReadRowsAsync(MutesSql.All, [], Read, cancellation)));

    private static Mute Read(NpgsqlDataReader row) =>
        new(row[0] as string ?? $"{row.GetInt64(3):x16}", row.GetDateTime(1), row.GetString(2));
}

/// <summary>The mutes that are in force.</summary>
internal sealed record MutesReply(IReadOnlyList<Mute> Mutes);

/// <summary>A muted player's name, or its id once it is deleted, the end and the reason. A permanent mute ends in the year 9999.</summary>
internal sealed record Mute(string Name, DateTime Until, string Reason);
