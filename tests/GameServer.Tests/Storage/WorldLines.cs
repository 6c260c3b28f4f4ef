using System.Globalization;
using System.IO.Compression;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>
/// Lists a world of <see cref="SurvivalOnHills"/> by what its things mean: names, fields, metres and dates. No line has stored bytes, so the
/// expected files hold whatever becomes of the formats. A field that is zero is left out, because a later game may append fields.
/// </summary>
internal sealed class WorldLines(Simulation.Simulation simulation, GameDefinition game)
{
    public const int Players = 6;

    /// <summary>What services have posted. The world stores only a key and a hash of each.</summary>
    public static readonly Wire.PostRequest[] Posts =
    [
        new() { Key = "prize-1", Player = 4, Message = "Gift", Fields = { ["Worth"] = "512" } },
        new() { Key = "prize-2", Type = "clan", Name = "Bären", Message = "Gift", Fields = { ["Worth"] = "1024" } },
    ];

    private static readonly string[] Clans = ["Red Foxes", "Bären"];

    private readonly GameSchema _schema = new(game.Schema);

    private GameContent Content => game.Content;

    /// <summary>The planet, the regions, and then the tables that no region loads.</summary>
    public static async Task<string[]> ReadAsync(OpenedWorld world)
    {
        world.StartGame();
        var lines = new WorldLines(world.Simulation, world.Game);
        return
        [
            .. await ReadPlanetAsync(world.Database), .. lines.OfRegions(), .. await lines.ReadPlayersAsync(world),
            .. await lines.ReadParcelsAsync(world.Database), .. await RepeatPostsAsync(world), .. await lines.ReadHistoryAsync(world.Database),
            .. await ReadReportsAndTimeAsync(world.Database),
        ];
    }

    /// <summary>Plays three hours later until nothing is due, and lists the clans and the pieces, which all that waited was for.</summary>
    public static async Task<string[]> PlayAsync(OpenedWorld world)
    {
        world.StartGame();
        world.Time += TimeSpan.FromHours(3);
        var now = world.Time.ToUnixTimeMilliseconds();
        await world.PlayUntilAsync(
            async () => world.Simulation.Regions.All(region => region.Bodiless.Messages.Count == 0 && region.Bodiless.Timers.NextDueAt > now) &&
                await world.Database.ReadRowsAsync(ParcelsSql.Due, [now], row => row.GetInt64(1), default) is [],
            "no message, timer or parcel is due");
        var lines = new WorldLines(world.Simulation, world.Game).OfRegions();
        return [.. lines.Where(line => line.Split(' ')[0] is "clan" or "piece")];
    }

    public IEnumerable<string> OfRegions() => simulation.Regions.SelectMany(Of).Order(StringComparer.Ordinal);

    public static async Task<IEnumerable<string>> ReadReportsAndTimeAsync(NpgsqlDataSource database)
    {
        var lines = new List<string>();
        foreach (var report in await database.ReadRowsAsync(ReportsSql.ByReporter, [2L], StoredReport.Read, default))
        {
            lines.Add($"report {report.Id} of player {report.Reported} at {report.At:u}: {report.Reason}");
            var chat = await database.ReadRowsAsync(ReportsSql.Lines, [report.Id], StoredChatLine.Read, default);
            lines.AddRange(chat.Select(line => $"report {report.Id}: player {line.Speaker} at {line.At:u}: {line.Text}"));
        }

        // The table is the coordinators', and older worlds lack it.
        return lines is [] ? [] : lines.Concat(await database.ReadRowsAsync(
            WorldClockSql.Read, [], row => $"world time {row.GetDateTime(0):u}, settled {row.GetDateTime(1):u}", default));
    }

    /// <summary>The edits on top of what the seed generates.</summary>
    public static string HashVoxels(Simulation.Simulation world, Planet planet, ChunkId chunk)
    {
        var delta = world.Terrain.Field.DeltaOf(chunk)!;
        var voxels = new byte[2 * ChunkId.Voxels];
        for (var i = 0; i < ChunkId.Voxels; i++)
        {
            var (x, y, z) = (chunk.X * 32 + (i & 31), chunk.Y * 32 + (i >> 5 & 31), chunk.Z * 32 + (i >> 10));
            (voxels[2 * i], voxels[2 * i + 1]) = delta.TryGet(i, out var density, out var material)
                ? ((byte)density, material)
                : ((byte)planet.DensityOfVoxel(x, y, z), (byte)planet.MaterialOfVoxel(x, y, z));
        }

        return Convert.ToHexStringLower(SHA256.HashData(voxels), 0, 8);
    }

    // The design that gateways send to clients. The server has compared its game's planet with it.
    private static async Task<IEnumerable<string>> ReadPlanetAsync(NpgsqlDataSource database)
    {
        var parts = await database.ReadRowsAsync("SELECT bytes FROM planet_parts ORDER BY part", [], row => (byte[])row[0], default);
        using var design = new MemoryStream();
        await using (var brotli = new BrotliStream(new MemoryStream([.. parts.SelectMany(part => part)]), CompressionMode.Decompress))
            await brotli.CopyToAsync(design);

        var planet = Planet.Read(OpenedWorld.Seed, design.ToArray());
        var places = from x in (int[])[-700, -200, 0, 300] from z in (int[])[-450, 50] select planet.Surface(WorldPosition.FromMetres(x, 8000, z));
        return
        [
            $"planet: radius {planet.RadiusMetres} m, gravity {Text(planet.Gravity)}, sea at {Text(planet.WaterMetres)} m",
            .. planet.Design.Maps.Select(map =>
                $"planet: height map of {map.Width} by {map.Height}, pixels " +
                Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(map.Pixels.AsSpan())), 0, 8)),
            .. places.Select(place => $"planet: ground {At(place)}, warmth {Text(planet.FieldAt("warmth", place))}"),
        ];
    }

    private async Task<List<string>> ReadPlayersAsync(OpenedWorld world)
    {
        var lines = new List<string>();
        for (var id = 1ul; id <= Players; id++)
        {
            var row = await world.ClaimAsync(new PlayerId(id));
            var state = PlayerGameState.Of(row.Extension);
            lines.Add($"row of player {id}: {At(row.Place!.Value)}, moves {Text(row.Flight.Velocity)}");
            lines.AddRange(Of(row.Inventory, row.Progress, state).Select(line => $"row of player {id}: {line}"));
        }

        return [.. lines, .. (await world.ReadMailAsync()).Select(mail => $"mail {mail.Number} to player {mail.Player.Value}: {Text(mail.Items!.Value)}")];
    }

    private async Task<IEnumerable<string>> ReadParcelsAsync(NpgsqlDataSource database)
    {
        var lines = await database.ReadRowsAsync("SELECT id, state, recipient, due_at FROM parcels", [], row => row.IsDBNull(1)
            ? $"row of parcel {row.GetInt64(0):x16}: collected"
            : $"row of {Of(StoredRows.ParcelOf(new EntitySave((ulong)row.GetInt64(0), (byte[])row[1], default))!)}; " +
                $"{(row.IsDBNull(2) ? "" : $"recipient {row.GetInt64(2):x} may claim it, ")}its region collects it from {Date(row.GetInt64(3))}", default);
        return lines.Order(StringComparer.Ordinal);
    }

    private static async Task<List<string>> RepeatPostsAsync(OpenedWorld world)
    {
        var lines = new List<string>();
        foreach (var post in Posts)
        {
            var reply = await world.Server.Get<PostOffice>().PostAsync(post, world.Time.ToUnixTimeMilliseconds(), default);
            lines.Add($"post {post.Key}, sent again: {reply.Outcome}");
        }

        return lines;
    }

    private async Task<IEnumerable<string>> ReadHistoryAsync(NpgsqlDataSource database)
    {
        await using var connection = await database.OpenConnectionAsync();
        var ofStructures = await new StructureEventSearch(Top: 1000).RunAsync(connection, default);
        var ofPieces = await new StructureEventSearch(Top: 1000) { OfPieces = true }.RunAsync(connection, default);
        return ofStructures.Select(one => Line(one, Content.FindStructure((ulong)one.StructureType)!.Name))
            .Concat(ofPieces.Select(one => Line(one, Content.FindPiece((byte)one.StructureType)!.Name))).Order(StringComparer.Ordinal);

        static string Line(StoredStructureEvent one, string kind) =>
            $"history {one.At:u}: {one.Action} by player {one.Player}: {kind} of player {one.Owner} at {Text(one.Place.X, one.Place.Y, one.Place.Z)}";
    }

    private IEnumerable<string> Of(OwnedRegion region)
    {
        foreach (var chunk in simulation.Terrain.Of(region.Id))
        {
            var delta = simulation.Terrain.Field.DeltaOf(chunk)!;
            if (delta.Voxels > 0)
                yield return $"chunk {chunk.X} {chunk.Y} {chunk.Z}: {delta.Voxels} edited voxels, {HashVoxels(simulation, simulation.Context.Planet, chunk)}";
            foreach (var piece in delta.PiecesAndPlants?.Pieces ?? [])
                yield return Of(piece);
            foreach (var stump in delta.PiecesAndPlants?.Stumps ?? [])
            {
                var plant = simulation.Solids.Scenery!.Plants!.Find(stump.Plant)!;
                yield return $"harvested {plant.Kind.Name} {At(plant.Foot)}, grows back from {Date(1000L * stump.RegrowsAt)}";
            }
        }

        foreach (var entity in Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]))
            yield return entity.HasBody ? Of(entity) : Of(BodilessFormat.Read(entity));

        foreach (var player in region.Players)
        {
            yield return $"player {player.Id.Value}: {At(player.Place)}, moves {Text(player.Body.Velocity)}";
            foreach (var line in Of(player.Inventory, player.Progress, player.Game))
                yield return $"player {player.Id.Value}: {line}";
        }
    }

    private string Of(Piece piece) =>
        $"piece of player {piece.Builder.Value}{(piece.Clan.IsNone ? "" : $" for {Name(piece.Clan)}")}: grid {At(piece.Grid.Origin)} " +
        $"heading {Degrees(piece.Grid.Yaw)}, cell {piece.Spot.X} {piece.Spot.Y} {piece.Spot.Z} turn {piece.Spot.Turn}, " +
        $"{Content.FindPiece(piece.Kind)!.Name} {At(piece.Foot)}, damage {piece.Damage}";

    private string Of(EntityRecord entity)
    {
        var (body, components) = (entity.Body, entity.Components);
        var what = entity.Structure is { } built
            ? $"structure {body.Id.Value:x16}: {Content.FindStructure(entity.Item.Number)!.Name} of player {built.Owner.Value}, damage {entity.Blows}, " +
                $"{(entity.IsPassable ? "passable" : "solid")}, holds {Text(built.State.Items)}{Work(entity)}"
            : entity.IsDrop ? $"drop {body.Id.Value:x16}: {Text(entity.Items(Content))} of player {entity.DroppedBy.Value}"
            : $"{Name(body.Id)}: {game.TypeOf(entity.Type)!.Name}, holds {Text(entity.Items(Content))}";
        return $"{what}{Components(components.Bytes)}{(entity.ExpiresAt == Expiry.Never ? "" : $", expires {Date(1000L * entity.ExpiresAt)}")}, " +
            $"{At(body.Place)}, turned {Text(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W)}, moves {Text(body.Velocity)}";
    }

    private string Work(EntityRecord entity) => entity.KindIn(Content)!.Machine?.Work == MachineWork.Make
        ? $", recipe '{Content.FindRecipe(entity.Structure!.State.Recipe)!.Name}'"
        : "";

    private List<string> Of(Inventory inventory, Progress progress, PlayerGameState state)
    {
        var technologies = Content.Technologies.Where(one => (progress.Technologies >> one.Number & 1) != 0).Select(one => one.Name);
        List<string> lines =
        [
            $"carries {Text(new Stock(inventory, state.Bag))}",
            $"experience {progress.Experience}, knows [{string.Join(", ", technologies)}], last mail {state.MailNumber}{Components(state.Components)}",
        ];
        foreach (var hand in (Hand[])[Hand.Left, Hand.Right])
        {
            if (HeldEntity.In(state.Components, hand, new byte[HeldEntity.PlayerBytes]) is { Id.IsNone: false } held)
                lines.Add($"{hand} hand holds {Name(held.Id)}: {game.TypeOf(held.Type)!.Name}{Components(held.Components)}");
        }

        var mobility = Mobility.In(state.Components);
        if (mobility.Factors != default)
            lines.Add($"factors of speed, jump and jetpack {Text(mobility.Factors.Speed, mobility.Factors.Jump, mobility.Factors.Jetpack)}");
        if (mobility.IsPushed)
            lines.Add($"is yet to be pushed by {Text(mobility.Offered.Velocity)}, then by {Text(mobility.Queued.Velocity)}");
        if (state.Destination is { } teleport)
            lines.Add($"is yet to be teleported, to land {At(teleport.Place)}");
        return lines;
    }

    private string Of(BodilessRecord record) => record switch
    {
        PendingMessage pending => $"message {record.Id.Value:x16}: {Of(pending.Message)}, {pending.Message.Phase}, expires {Date(pending.Message.ExpiresAt)}",
        GameTimer timer => $"timer {record.Id.Value:x16}: {Of(timer.Message)}, due {Date(timer.DueAt)}",
        Parcel parcel => $"parcel ({parcel.Cause}) with the {Of(parcel.Inner)}",
        Receipt => $"receipt for the parcel {record.Id.Value:x16}",
        OwedItems owed => $"owed items {record.Id.Value:x16}: {Text(owed.Items)} {At(owed.Place)}",
        VisitedCells visits => $"populated cells {At(visits.Place)}: {visits.Bits.ToArray().Sum(bits => BitOperations.PopCount(bits))}",
        _ => throw new InvalidDataException($"The record {record.Id.Value:x16} is a {record.GetType().Name}."),
    };

    private string Of(Message message)
    {
        var payload = message.Payload;
        var order = message.IsForPieces ? Of(PieceOrder.Read(payload.Bytes), message.Purpose)
            : message.IsForTerrain && PlaceOrder.Read(payload.Bytes) is var ball
                ? $" {Text(ball.Size / 16.0)} m {At(ball.Place)} for player {ball.By.Value}"
            : "";
        var text = message.Number == 0 ? "" : $" {Fields(_schema.Messages.Single(one => one.Number == message.Number), payload.Bytes[message.GameOffset..])}";
        return $"{message.Purpose}{order}{text} with {Text(message.Items)} from {Name(message.From.Id)} {At(message.From.Place)} " +
            $"to {Name(message.To.Id)} {At(message.To.Place)}";
    }

    private static string Of(PieceOrder order, MessagePurpose purpose) =>
        (purpose != MessagePurpose.PlaceBlueprint ? $" {order.Value} points within {Text(order.Metres)} m"
            : $" {(order.Value == GameBuilder.KeyOfBlueprint(SurvivalOnHills.Blueprint) ? SurvivalOnHills.Blueprint : "?")} heading {Degrees(order.Yaw)}") +
        $" {At(order.Place)} for player {order.By.Value}";

    private string Components(ReadOnlySpan<byte> block)
    {
        var text = "";
        while (ComponentBlock.TryNext(ref block, out var entry))
            text += entry[0] == 0 ? "" : $", {Fields(_schema.Components[entry[0]], entry[ComponentBlock.HeaderSize..])}";
        return text;
    }

    private static string Fields(GameSchema.Struct layout, ReadOnlySpan<byte> bytes) =>
        $"{layout.Name}({string.Join(", ", layout.Describe(bytes).Except(layout.Describe([])).Select(field => $"{field.Key} {field.Value}"))})";

    private static string Name(EntityId id) => id.IsNone ? "nobody"
        : Array.Find(Clans, name => EntityAddress.Named(SurvivalWithClans.ClanType, name).Id == id) is { } clan ? $"clan '{clan}'"
        : id.ToString();

    private string Text(Stock items)
    {
        var named = new List<string>();
        foreach (var (item, units) in items)
            named.Add($"{units} {Content.FindItem(item)!.Name}");
        return $"[{string.Join(", ", named)}]";
    }

    private static string At(WorldPosition place) => DoubleVector.From(place) is var metres && place == default
        ? "anywhere"
        : $"at {Text(metres.X, metres.Y, metres.Z)}";

    private static string Degrees(ushort yaw) => Text(yaw * 360.0 / 65536);

    private static string Date(long milliseconds) => $"{DateTimeOffset.FromUnixTimeMilliseconds(milliseconds):u}";

    private static string Text(Vector3 vector) => Text(vector.X, vector.Y, vector.Z);

    // Adding zero removes the sign of a negative zero.
    private static string Text(params double[] values) =>
        string.Join(' ', values.Select(value => (Math.Round(value, 2) + 0.0).ToString("0.##", CultureInfo.InvariantCulture)));
}
