using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// What a world has run with, by which the strict checks judge a build. Only a build that makes a change is refused for it: the records
/// follow each build that starts, and one that has run may start again.
/// </summary>
internal sealed class BuildHistory(GameDefinition game, ContentChange change, HashSet<string> fingerprints, HashSet<int> abandoned)
{
    private const string OptOut =
        "If you mean these changes, or the world already runs with them, start one build with game.Strict(false).";

    /// <summary>Whether a build with the same numbers and names has run, whatever its enums were.</summary>
    public bool KnowsBuild => fingerprints.Contains(change.Fingerprint);

    /// <summary>What this build changes about the meaning of stored data.</summary>
    public IEnumerable<string> Changes => fingerprints.Contains(change.ExactFingerprint) ? [] : [.. ChangedMembers, .. NewlyAbandoned];

    public IEnumerable<string> Refusals => game.IsStrict && Refused.ToArray() is [_, ..] refused ? [.. refused, OptOut] : [];

    // An earlier release let such a game change, and kept no record. An enum is given the benefit of the doubt only in a known build.
    private IEnumerable<string> Refused => game.DeclaresStrict || fingerprints.Any(IsExact) ? Changes : KnowsBuild ? [] : ChangedMembers;

    private IEnumerable<string> ChangedMembers => change.ChangedMembers().Select(member => member.Text);

    private IEnumerable<string> NewlyAbandoned =>
        change.AbandonedComponents().Where(one => !KnowsBuild && !abandoned.Contains(one.Id.Number)).Select(one => one.Text);

    public static async Task<BuildHistory> ReadAsync(
        NpgsqlConnection connection, GameDefinition game, ContentChange change, CancellationToken cancellation)
    {
        var fingerprints = await connection.ReadRowsAsync(WorldSettingsSql.Builds, [], row => row.GetString(0), cancellation);
        var abandoned = await connection.ReadRowsAsync(WorldSettingsSql.AbandonedComponents, [], row => row.GetInt32(0), cancellation);
        return new BuildHistory(game, change, [.. fingerprints], [.. abandoned]);
    }

    /// <summary>Records that this build runs, and deletes the enum members that it has changed. The caller records the new ones.</summary>
    public async Task RecordAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(WorldSettingsSql.AddBuild, change.Fingerprint));
        batch.BatchCommands.Add(Commands.ForBatch(WorldSettingsSql.AddBuild, change.ExactFingerprint));
        batch.BatchCommands.Add(
            Commands.ForBatch(WorldSettingsSql.Abandon, change.AbandonedComponents().Select(one => one.Id.Number).ToArray()));
        foreach (var (member, _) in change.ChangedMembers())
            batch.BatchCommands.Add(Commands.ForBatch(WorldSettingsSql.DeleteContent, member.Kind, member.Number));
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    private static bool IsExact(string fingerprint) => fingerprint.StartsWith(ContentChange.ExactPrefix, StringComparison.Ordinal);
}
