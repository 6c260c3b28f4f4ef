using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Operators;

/// <summary>
/// Turns what an operator or a service posts into a parcel, which exactly one region collects (rule G11). The key and the parcel are
/// stored in one transaction.
/// </summary>
internal sealed class PostOffice(NpgsqlDataSource database, HostedGame hosted, Planet planet, IOptions<SimulationOptions> options)
{
    private const string Find = "SELECT content FROM posts WHERE key = $1";
    private const string Add = "INSERT INTO posts (key, content) VALUES ($1, $2)";

    private static readonly string Forget = Retention.DeleteOldest("posts", "key", "posted_at", "100");

    /// <summary>Throws what the database throws.</summary>
    /// <param name="request">What to post.</param>
    /// <param name="now">The running time, in milliseconds since 1970.</param>
    /// <param name="cancellation">Gives up. The message may be stored nevertheless.</param>
    public async Task<Wire.PostReply> PostAsync(Wire.PostRequest request, long now, CancellationToken cancellation)
    {
        if (hosted is not { IsActive: true, Definition: { } game })
            return new Wire.PostReply { Outcome = Wire.PostOutcome.Invalid, Problem = "The world runs no game." };

        Message message;
        try
        {
            message = Compose(request, game, now);
        }
        catch (ArgumentException problem)
        {
            return new Wire.PostReply { Outcome = Wire.PostOutcome.Invalid, Problem = problem.Message };
        }

        if (request.KeyDays > 0 && await Retention.CutoffAsync(database, TimeSpan.FromDays(request.KeyDays), cancellation) is { } before)
            await database.ChangeRowsAsync(Forget, [before], cancellation);

        // A later build may append fields, which are zeros here.
        var content = SHA256.HashData(
            Encoding.UTF8.GetBytes($"{message.To.Id} {message.Number} {Convert.ToHexString(message.Payload.Bytes.TrimEnd((byte)0))}"));
        var parcel = message.To.Id.IsPlayer
            ? new Parcel(new PendingMessage(message), ParcelCause.Absence, message.ExpiresAt)
            : new Parcel(new PendingMessage(message), ParcelCause.Pause, now);
        return new Wire.PostReply { Outcome = await database.RunSerializableAsync(StoreAsync, cancellation) };

        async Task<Wire.PostOutcome> StoreAsync(NpgsqlConnection connection, CancellationToken token)
        {
            if (await connection.ReadRowsAsync(Find, [request.Key], row => (byte[])row[0], token) is [var known])
                return known.SequenceEqual(content) ? Wire.PostOutcome.Repeated : Wire.PostOutcome.KeyInUse;

            await using var batch = new NpgsqlBatch(connection) { BatchCommands = { Commands.ForBatch(Add, request.Key, content) } };
            ParcelRows.AddTo(batch, [StoredRows.RowOf(parcel)]);
            await batch.ExecuteNonQueryAsync(token);
            return Wire.PostOutcome.Accepted;
        }
    }

    private Message Compose(Wire.PostRequest request, GameDefinition game, long now)
    {
        var received = new GameSchema(game.Schema).Messages.Where(one => !game.ReceiversOf((byte)one.Number).IsEmpty).ToArray();
        var layout = Array.Find(received, one => one.Name == request.Message) ?? throw new ArgumentException(
            $"{game.Name} has no handler for a message '{request.Message}'. " +
            $"It has: {string.Join(", ", received.Select(one => one.Name))}.");
        var type = request.Player != 0 ? game.Players : game.TypeNamed(request.Type) is { IsNamed: true } named ? named
            : throw new ArgumentException($"{game.Name} has no named entity type '{request.Type}'.");
        if (!game.ReceiversOf((byte)layout.Number).ToArray().Any(handler => type.Has(handler.Component!)))
            throw new ArgumentException($"No handler of {layout.Name} runs on '{type.Name}'.");

        // It has no sender. If it is undelivered, it ends at the spawn.
        var sender = new EntityAddress { Place = options.Value.SpawnPlace(planet, new PlayerId(1)) };
        var to = request.Player != 0
            ? sender with { Id = new PlayerId(request.Player) }
            : EntityAddress.Named(type.Number, hosted.Components.HasLiteralNames ? request.Name : CanonicalName.OfText(request.Name));
        var id = new BodyId(Math.Max(1, BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)))));
        return new Message(id, MessagePurpose.Posted, (byte)layout.Number, to, sender, now + Message.PostedMilliseconds)
        {
            Payload = new(layout.Encode(request.Fields)),
        };
    }
}
