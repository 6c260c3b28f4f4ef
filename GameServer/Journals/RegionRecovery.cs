using Google.Protobuf;
using Grpc.Core;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.World;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>
/// Opens a region whose owner and backup are both gone with what the owner's journal has beyond the rows (rule R2): from this server's disk, or from that
/// of the server that the rows name.
/// </summary>
internal sealed partial class RegionRecovery(
    ServerIdentity identity, Planet planet, JournalFiles files, JournalVolume volume, MeshInbox mesh, IOptions<MeshSecretOptions> secret,
    ILogger<RegionRecovery> logger)
{
    // One at a time: each reads all files.
    private readonly SemaphoreSlim _reading = new(1);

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
        var plan = new RecoveryPlan(rows, planet);
        foreach (var read in plan.Reads())
            await AnswerAsync(read, cancellation);

        var result = plan.Result();
        if (result.Journaled is not { } whole)
            return result;

        foreach (var (read, state) in plan.Used)
            Log.Replayed(logger, read.Region.ToString(), read.Server, read.Epoch, state.Number, state.Players.Count);
        foreach (var player in await takePlayers(PlayerWhereabouts.In(whole), cancellation))
            whole.Players.Remove(player);
        return result;
    }

    /// <summary>What this server's own journal has; empty if nothing. Throws what the disk throws.</summary>
    /// <exception cref="InvalidDataException">A file is damaged, or the journal of <paramref name="incarnation"/> is not on this volume.</exception>
    public async Task<IReadOnlyList<byte[]>> ReadOwnAsync(RegionId region, ulong epoch, CancellationToken cancellation, Guid incarnation = default)
    {
        if (!files.IsOn)
            return [];

        await _reading.WaitAsync(cancellation);
        try
        {
            var records = files.Read(region, epoch).Records;
            return records.Count > 0 || incarnation == default || volume.Hosted(incarnation) ? records
                : throw new InvalidDataException($"Its volume is not the one that incarnation {incarnation} wrote to.");
        }
        finally
        {
            _reading.Release();
        }
    }

    private async Task AnswerAsync(JournalRead read, CancellationToken cancellation)
    {
        try
        {
            if (read.Server == identity.Name)
                read.Records = await ReadOwnAsync(read.Region, read.Epoch, cancellation, read.Incarnation);
            else if (mesh.Map.Server(read.Server) is { Alive: true } server)
                read.Records = await AskAsync(server, read, cancellation);
            else
                read.Unavailable();
        }
        catch (InvalidDataException exception)
        {
            read.Damaged(exception.Message);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.DataLoss)
        {
            read.Damaged(exception.Status.Detail);
        }
        catch (Exception exception) when (exception is RpcException or IOException or UnauthorizedAccessException)
        {
            Log.NotRead(logger, read.Server, read.Region.ToString(), exception.Message);
            read.Unavailable();
        }
    }

    private async Task<IReadOnlyList<byte[]>> AskAsync(ServerView server, JournalRead read, CancellationToken cancellation)
    {
        using var channel = MeshChannel.Create(server.Grpc, secret.Value.Secret);
        var request = new Wire.ReadJournalRequest
        {
            Region = read.Region.Packed,
            Epoch = read.Epoch,
            Incarnation = read.Incarnation == default ? ByteString.Empty : ByteString.CopyFrom(read.Incarnation.ToByteArray()),
        };
        using var call = new Wire.GameServer.GameServerClient(channel).ReadJournal(
            request, deadline: DateTime.UtcNow + JournalLimits.ReadTimeout, cancellationToken: cancellation);
        var records = new List<byte[]>();
        await foreach (var part in call.ResponseStream.ReadAllAsync(cancellation))
            records.Add(part.Record.ToByteArray());
        return records;
    }

    private static partial class Log
    {
        [LoggerMessage(2120, LogLevel.Information,
            "Replayed the journal of {Server} for region {Region}: epoch {Epoch}, up to entry {Number}, {Players} players.")]
        public static partial void Replayed(ILogger logger, string region, string server, ulong epoch, ulong number, int players);

        [LoggerMessage(2121, LogLevel.Warning, "Cannot read the journal of {Server} for region {Region}: {Problem}")]
        public static partial void NotRead(ILogger logger, string server, string region, string problem);
    }
}
