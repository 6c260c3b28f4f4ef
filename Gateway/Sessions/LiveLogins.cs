using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// Asks the database whether logins still exist. Nothing is cached. One read runs at a time, for all who have asked during the
/// previous one, so no rate of requests takes more than one connection.
/// </summary>
internal sealed class LiveLogins(NpgsqlDataSource database)
{
    private readonly Lock _lock = new();
    private HashSet<(PlayerId Player, Guid Login)> _waiting = [];
    private Task<Answer> _newest = Task.FromResult(new Answer([], []));

    /// <summary>Whether the login exists, and what to tell the player if it is banned. Throws what the database throws.</summary>
    public async Task<(bool IsLive, string? Ban)> CheckAsync(PlayerId player, Guid login, CancellationToken cancellation)
    {
        Task<Answer> reading;
        lock (_lock)
        {
            if (_waiting.Count == 0)
                _newest = ReadAfterAsync(_newest);
            _waiting.Add((player, login));
            reading = _newest;
        }

        var answer = await reading.WaitAsync(cancellation);
        return (answer.Live.Contains((player, login)), answer.Bans.GetValueOrDefault(player));
    }

    private async Task<Answer> ReadAfterAsync(Task previous)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        HashSet<(PlayerId Player, Guid Login)> asked;
        lock (_lock)
        {
            asked = _waiting;
            _waiting = [];
        }

        Guid[] logins = [.. asked.Select(one => one.Login)];
        long[] players = [.. asked.Select(one => (long)one.Player.Value)];
        return new Answer(
            [.. await database.ReadRowsAsync(LoginsSql.LiveAmong, [logins], ReadLogin, CancellationToken.None)],
            (await database.ReadRowsAsync(BansSql.Among, [players], BanStore.ReadNotice, CancellationToken.None)).ToDictionary());
    }

    private static (PlayerId, Guid) ReadLogin(NpgsqlDataReader row) => (new PlayerId((ulong)row.GetInt64(1)), row.GetGuid(0));

    private sealed record Answer(HashSet<(PlayerId, Guid)> Live, Dictionary<PlayerId, string> Bans);
}
