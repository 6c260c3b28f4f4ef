using System.Collections.Concurrent;
using Grpc.Core;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Backups;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.World;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>
/// Opens a region whose owner and backup are both gone with what the owner's journal has beyond the rows (rule R2): from this server's disk, or from that
/// of the server that the rows name.
/// </summary>
internal sealed partial class RegionRecovery(
    ServerIdentity identity, Planet planet, JournalFiles files, MeshInbox mesh, IOptions<MeshSecretOptions> secret, TimeProvider time,
    ILogger<RegionRecovery> logger)
{
    // One at a time: each reads all files.
    private readonly SemaphoreSlim _reading = new(1);
    private readonly ConcurrentDictionary<RegionId, (string Server, long Warned)> _awaited = new();

    /// <summary>Regions that stay closed until the server of that name is there with its journal.</summary>
    public IEnumerable<(RegionId Region, string Server)> Awaited => _awaited.Select(entry => (entry.Key, entry.Value.Server));

    /// <summary>
    /// The rows as they were read, or better: with what the journal has. Failed if that must be waited for. Where the space was last divided otherwise,
    /// since the coordinators began anew meanwhile, there is a journal for each region that it was then.
    /// </summary>
    /// <param name="rows">As the database gave them.</param>
    /// <param name="takePlayers">
    /// Makes the players of the journal this process's in the database, and returns those whose rows somebody else has raised: they are not here any more.
    /// </param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<RegionLoad> CompleteAsync(
        RegionLoad rows, Func<IReadOnlyCollection<PlayerWhereabouts>, CancellationToken, Task<IReadOnlyList<PlayerId>>> takePlayers,
        CancellationToken cancellation)
    {
        var replicas = new List<Replica>();
        foreach (var (region, note) in rows.Notes.Where(note => note.Value.Use != JournalUse.None))
        {
            var records = await ReadAsync(region, note, cancellation);
            if (records is null && note.Use == JournalUse.Needed)
            {
                Wait(rows.Region, note.Server);
                var closure = new Regions.RegionClosure(Regions.ClosureReason.JournalUnavailable, $"It waits for the journal of {note.Server}.");
                return rows with { Outcome = SaveOutcome.Failed, Closure = closure };
            }

            var replica = records is null ? null : JournalReplay.Run(region, note.Epoch, records, planet);
            if (replica?.Number >= note.Number)
            {
                replicas.Add(replica);
                Log.Replayed(logger, region.ToString(), note.Server, note.Epoch, replica.Number, note.Number, replica.Players.Count);
            }
            else if (note.Use == JournalUse.Needed)
            {
                Log.Missing(logger, note.Server, region.ToString(), note.Epoch, note.Number);
            }
        }

        _awaited.TryRemove(rows.Region, out _);
        if (replicas.Count == 0)
            return rows;

        var whole = JournalReplay.Complete(rows, replicas, planet);
        foreach (var player in await takePlayers(PlayerWhereabouts.In(whole), cancellation))
            whole.Players.Remove(player);
        return rows with { Journaled = whole };
    }

    /// <summary>What this server's own journal has; empty if nothing.</summary>
    public async Task<IReadOnlyList<byte[]>> ReadOwnAsync(RegionId region, ulong epoch, CancellationToken cancellation)
    {
        if (!files.IsOn)
            return [];

        await _reading.WaitAsync(cancellation);
        try
        {
            return files.Read(region, epoch).Records;
        }
        finally
        {
            _reading.Release();
        }
    }

    // Null if it cannot be read now.
    private async Task<IReadOnlyList<byte[]>?> ReadAsync(RegionId region, JournalNote note, CancellationToken cancellation)
    {
        try
        {
            return note.Server == identity.Name ? await ReadOwnAsync(region, note.Epoch, cancellation)
                : mesh.Map.Server(note.Server) is { Alive: true } server ? await AskAsync(server, region, note.Epoch, cancellation)
                : null;
        }
        catch (Exception exception) when (exception is RpcException or IOException or UnauthorizedAccessException)
        {
            Log.NotRead(logger, note.Server, region.ToString(), exception.Message);
            return null;
        }
    }

    private async Task<IReadOnlyList<byte[]>> AskAsync(ServerView server, RegionId region, ulong epoch, CancellationToken cancellation)
    {
        using var channel = MeshChannel.Create(server.Grpc, secret.Value.Secret);
        var request = new Wire.ReadJournalRequest { Region = region.Packed, Epoch = epoch };
        using var call = new Wire.GameServer.GameServerClient(channel).ReadJournal(
            request, deadline: DateTime.UtcNow + JournalLimits.ReadTimeout, cancellationToken: cancellation);
        var records = new List<byte[]>();
        await foreach (var part in call.ResponseStream.ReadAllAsync(cancellation))
            records.Add(part.Record.ToByteArray());
        return records;
    }

    private void Wait(RegionId region, string server)
    {
        var now = time.GetTimestamp();
        var known = _awaited.TryGetValue(region, out var entry);
        if (known && time.GetElapsedTime(entry.Warned, now) < JournalLimits.BetweenWarnings)
            return;

        _awaited[region] = (server, now);
        Log.Waits(logger, region.ToString(), server);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning,
            "Region {Region} stays closed until {Server} is there: its journal may have what the database has not. `ops forfeit` opens it without.")]
        public static partial void Waits(ILogger logger, string region, string server);

        [LoggerMessage(LogLevel.Information,
            "Region {Region} opens with the journal of {Server}, epoch {Epoch}, up to entry {Number} (the database has {Saved}), with {Players} players.")]
        public static partial void Replayed(ILogger logger, string region, string server, ulong epoch, ulong number, ulong saved, int players);

        [LoggerMessage(LogLevel.Error,
            "{Server} has no journal of region {Region}, epoch {Epoch}, that reaches entry {Number}. It opens as the database has it: seconds may be lost.")]
        public static partial void Missing(ILogger logger, string server, string region, ulong epoch, ulong number);

        [LoggerMessage(LogLevel.Warning, "The journal of {Server} cannot be read for region {Region}: {Problem}")]
        public static partial void NotRead(ILogger logger, string server, string region, string problem);
    }
}

/// <summary>A player as a journal has it: with an epoch below its row's it is somewhere else by now.</summary>
/// <param name="Player">Who.</param>
/// <param name="Epoch">Of the authority over it.</param>
/// <param name="Cell">Where it belongs, as <see cref="PlayerSave"/> says it.</param>
internal readonly record struct PlayerWhereabouts(PlayerId Player, ulong Epoch, RegionId Cell)
{
    /// <summary>All players of a region.</summary>
    public static PlayerWhereabouts[] In(Replica region) =>
    [
        .. region.Players.Values.Select(player => new PlayerWhereabouts(
            player.Id, player.Epoch, region.Region.PartAt(WorldPosition.From(region.Region.Origin, player.Body.Position), RegionId.LevelMax))),
    ];
}
