using System.Runtime.CompilerServices;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Plans;

/// <summary>A statement that runs by itself, or for one player, reads only what it returns. Add each new one here.</summary>
[Trait("Tier", "2")]
public sealed class QueryPlanTests(ITestOutputHelper output)
{
    /// <summary>Enough for some rows and their index entries. The smallest index of a large table has more.</summary>
    private const int PagesMax = 50;

    private const long Player = 777;
    private const long Cell = 77;
    private const long Now = LargeWorld.Now;

    private static readonly long[] Players = [Player, 3333];
    private static readonly long[] Cells = [Cell];
    private static readonly Guid Login = new("f1c15925-8841-1002-af34-0cbaedd6fc33");
    private static readonly DateTime Cutoff = LargeWorld.Cutoff;

    private static readonly Statement[] Statements =
    [
        // Polls.
        new(CheckpointsSql.DueCells, [Now, Now, long.MinValue, 64, long.MinValue, long.MinValue]),
        new(CheckpointsSql.DueCells, [Now, Now, Cell, 64, Now - 60_000, Now - 60_000]),
        new(CheckpointsSql.ReadSomeBodies, [Cells, new[] { 50 * Cell }]),
        new(PlayerListSql.Friends.OfPlayers, [Players]),
        new(PlayerListSql.Blocks.OfPlayers, [Players]),
        new(MutesSql.MutedAmong, [Players]),
        new(BansSql.Among, [Players]),
        new(TeleportsSql.DueAmong, [Players]),
        new(ParcelsSql.Recipients, [new[] { Player, 3333, -1 }]),
        new(ParcelsSql.DueHomes, [Cells, Now]),
        new(ParcelsSql.ClaimForRecipient, [Player, 4L, Cell, Cell, Now], Rows: 100),
        new(ParcelsSql.ClaimDue, [Cell, 64L, Cells, Now]),
        new(MailSql.PendingAmong, [Players]),
        new(LoginsSql.LiveAmong, [new[] { Login }]),
        new(RemovalsSql.NewestTime, []),
        new(RemovalsSql.InRegions, [Cells], Rows: 50),
        new(PlayersSql.ByExperience, [10], Rows: 40),
        new(FencesSql.IsHeld, [Cell, 1L, Login]),
        new(FencesSql.Read, [Cells]),
        new(WorldSettingsSql.Plants, []),

        // Checkpoints.
        new(CheckpointsSql.ReadBodies, [Cells], Rows: 50),
        new(CheckpointsSql.DeleteBodies, [Cells, new[] { 50 * Cell }]),
        new(CheckpointsSql.ReadMetadata, [Cells]),
        new(CheckpointsSql.ReadPositions, [Cells]),
        new(CheckpointsSql.ReadHeld, [Cells, 1L, 1L]),

        // Retention.
        new(LoginsSql.DeleteExpired, [Cutoff]),
        new(AuditSql.DeleteOlder, [Cutoff]),
        new(AuditSql.Unread, []),
        new(UsedProofs.DeleteOlder, [Cutoff]),
        new(ReportsSql.DeleteOlder, [Cutoff]),
        new(TransfersSql.DeleteOlder, [Cutoff, 1000]),
        new(StructureEventsSql.DeleteOlder, [Cutoff, 1000]),
        new(RemovalsSql.DeleteFinished, [Cutoff]),
        new(BansSql.DeleteOfDeleted, [Cutoff, Cutoff.AddMinutes(-10)]),
        new(MutesSql.DeleteOfDeleted, [Cutoff, Cutoff.AddMinutes(-10)]),
        new(ParcelsSql.KeepCollected, [Cutoff]),
        new(ParcelsSql.DeleteCollected, [Cutoff]),
        new(SanctionKeys.DeleteEnded, [Cutoff]),

        // Logins.
        new(AccountsSql.ByName, ["p777"]),
        new(AccountsSql.NextSession, [Player, Login, 9L]),
        new(AccountsSql.Names, [Players]),
        new(IdentitiesSql.Owner, ["steam", "", "777"]),
        new(LoginsSql.Read, [Login]),
        new(LoginsSql.CleanUp, [Player, 10]),
        new(LoginsSql.DeleteOthersOfPlayer, [Player, Login]),
        new(BansSql.IsBanned, [Player]),
        new(PlayersSql.Region, [Player]),
        new(PlayersSql.Load, [Player]),

        // What a player asks for.
        new(PlayerListSql.Friends.Names, [Player]),
        new(PlayerListSql.FriendDetails, [Player], Rows: 20),
        new(PlayerListSql.Friends.DeleteByName, [Player, "p1"]),
        new(PlayerListSql.Blocks.Names, [Player]),
        new(IdentitiesSql.OfPlayer, [Player]),
        new(TeleportsSql.State, [Player]),
        new(TransfersSql.NewestOfPlayer, [Player]),
        new(TransfersSql.NewestOfName, ["p777"]),
        new(ReportsSql.CountOfDay, [Player]),
        new(ReportsSql.ByReporter, [Player]),
        new(MailSql.State, [Player]),
        new(MailSql.OfPlayer, [Player]),
        new(MailSql.Find, [Player, "1554"]),
        new(MailSql.PendingItems, [Players]),
        new(MailSql.DeleteDelivered, [Player, Now]),
        new(RetiredMail.Keys, [Player]),
        .. PlayerDeletion.Statements.Select(statement => new Statement(statement.Sql, [Player], Rows: 10, statement.Sql)),

        // Searches of ops.
        new(CheckpointsSql.BodiesInCell, [Cell], Rows: 50),
        new(CheckpointsSql.BodiesOfOwner, [Player, "777"]),
        new(CheckpointsSql.StructuresOfOwner, ["777"]),
        new(RemovalsSql.Waiting, [new[] { 999L }]),
        Search(new StructureEventSearch(10)),
        Search(new StructureEventSearch(10) { OfPieces = true }),
        new(WorldSettingsSql.PieceNames, []),
        new(ChunksSql.SceneryBetween, [Cell, 0L, 9999L]),
        new(ChunksSql.SceneryAmong, [Cell, new[] { 10 * Cell }]),
    ];

    [Fact]
    public async Task No_statement_reads_much_more_than_it_returns()
    {
        await using var world = await LargeWorld.FillAsync();

        var costly = new List<string>();
        foreach (var statement in Statements)
        {
            var (pages, plan) = await world.ExplainAsync(statement.Sql, statement.Values);
            var line = $"{statement.Name} reads {pages} pages: {plan}";
            output.WriteLine(line);
            if (pages > PagesMax + statement.Rows)
                costly.Add(line);
        }

        Assert.True(costly.Count == 0, string.Join('\n', costly));
    }

    private static Statement Search(StructureEventSearch search)
    {
        var (sql, values) = search.Query(hasPieces: true);
        return new Statement(sql, values, Name: sql);
    }

    /// <summary>A statement with its values. <c>Rows</c> are those that it needs, if they are more than a few.</summary>
    private sealed record Statement(string Sql, object[] Values, int Rows = 0, [CallerArgumentExpression(nameof(Sql))] string Name = "");
}
