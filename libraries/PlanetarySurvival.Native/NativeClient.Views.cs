using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Queries;
using Hand = PlanetarySurvival.Contracts.Players.Hand;

namespace PlanetarySurvival.Native;

// What the host reads. Before a login there is nothing to see, and that is no error.
internal sealed partial class NativeClient
{
    /// <summary>The manifest's, so that a menu can list it before the world has answered.</summary>
    private GameContent Content => _game?.Content ?? GameContent.Standard;

    public Status GetPlayer(out PlayerView player)
    {
        var nowhere = Client.Placement.None;
        player = new PlayerView
        {
            State = (State)(_client?.State ?? ClientState.Idle),
            Reason = (Reason)(_client?.Problem.Reason ?? ProblemReason.None),
            QueuePosition = _client?.QueuePosition ?? 0,
            Avatar = _axes.Out(new AvatarView(_client?.Player ?? default, nowhere, nowhere, nowhere, nowhere, default)),
            PlayArea = _axes.Out(nowhere),
        };
        if (_client is not { Region.IsNone: false, Planet: { } planet } client)
            return Status.Ok;

        player.Flags = (Flag)client.Body.Flags
            | (client.IsGameActive ? Flag.GameActive : 0) | (_terrain is { IsComplete: true } ? Flag.TerrainComplete : 0);
        player.Avatar = _axes.Out(client.Me);
        player.PlayArea = _axes.Out(client.PlayArea);
        player.Feet = _axes.Position(client.Feet);
        player.Velocity = _axes.Position(client.Body.Velocity);
        player.PlanetCentre = _axes.Position(-client.Origin.RelativeTo(default));
        player.PlanetRadius = planet.RadiusMetres * _axes.Scale;
        player.Fuel = client.Body.Fuel;
        player.Experience = client.Progress.Experience;
        player.Technologies = client.Progress.Technologies;
        player.HeldLeft = client.HeldIn(Hand.Left).Value;
        player.HeldRight = client.HeldIn(Hand.Right).Value;
        return Status.Ok;
    }

    public Status GetSea(out Sea sea)
    {
        sea = default;
        if (_client is not { Region.IsNone: false, Planet: { HasSea: true } planet } client)
            return Status.None;

        // Counted from the player in double precision, because floats from the planet's centre are too coarse.
        var feet = WorldPosition.From(client.Origin, client.Me.Body.Position);
        var upright = new Client.Placement(client.Me.Body.Position, Upright.Facing(feet, yaw: 0));
        var depth = (float)(planet.WaterMetres - feet.MetresFromCentre);
        sea.Centre = _axes.Position(-client.Origin.RelativeTo(default));
        sea.Radius = (float)planet.WaterMetres * _axes.Scale;
        sea.Surface = _axes.Out(upright.Of(Client.Placement.None with { Position = Vector3.UnitY * depth }));
        return Status.Ok;
    }

    public Status GetField(string name, Vec3 place, out float value)
    {
        value = 0;
        if (_client is not { Region.IsNone: false, Planet: { } planet } client)
            return Status.None;
        if (!planet.Fields.Contains(name))
            throw new ArgumentException($"The planet has no field '{name}'.");

        value = planet.FieldAt(name, WorldPosition.From(client.Origin, _axes.Position(place, "place")));
        return Status.Ok;
    }

    public Status GetMaterial(int number, out TerrainMaterial material)
    {
        var kind = number is >= 0 and < Contracts.Players.Item.MaterialsMax ? Content.FindItem(new ItemId((ushort)number)) : null;
        material = new TerrainMaterial { Colour = kind?.Colour ?? 0, Hardness = kind?.Hardness ?? 0 };
        return kind is null ? Status.None : Status.Ok;
    }

    public Status GetTime(out long milliseconds)
    {
        milliseconds = _client?.WorldTime?.ToUnixTimeMilliseconds() ?? 0;
        return _client?.WorldTime is null ? Status.None : Status.Ok;
    }

    public Status GetOthers(Output<PlayerAvatar> output) => GetAvatars(_client is null ? [] : _client.Others, output);

    public Status GetCrowd(Output<PlayerAvatar> output) => GetAvatars(_client is null ? [] : _client.Crowd, output);

    public Status GetBodies(Output<Body> output)
    {
        var bodies = _client is null ? [] : _client.Bodies;
        var status = output.Reserve(bodies.Length, out var room);
        for (var i = 0; i < room.Length; i++)
        {
            ref readonly var body = ref bodies[i];
            var (kind, number) = body.Type is { } type ? (BodyKind.Entity, _game?.TypeNamed(type)?.Number ?? 0)
                : body.Item.IsStructure ? (BodyKind.Structure, body.Item.Number)
                : (BodyKind.Drop, (int)body.ItemId.Number);
            room[i] = new Body
            {
                Id = body.Id.Value,
                Owner = body.Owner.Value,
                Kind = kind,
                Number = number,
                Shape = (Shape)body.Shape.Kind,
                HalfExtents = _axes.Size(new Vector3(body.Shape.HalfX, body.Shape.HalfY, body.Shape.HalfZ)),
                Centre = _axes.Out(body.Centre),
            };
        }

        return status;
    }

    public Status GetComponent(EntityId entity, int number, Span<byte> value)
    {
        var layout = LayoutOf(Layout.Roles.Component, number);
        if (value.Length < layout.Size)
            return LastError.ShortBuffer((uint)value.Length, layout.Size);

        value.Clear();
        if (_client is null || !_client.TryRead(layout, entity, out var bytes))
            return Status.None;

        // The server may have appended fields.
        bytes[..Math.Min(bytes.Length, layout.Size)].CopyTo(value);
        return Status.Ok;
    }

    public string? GetText(TextKind kind, ulong id) => kind switch
    {
        TextKind.Problem => _client?.Problem.Text ?? "",
        TextKind.Server => _client?.Server ?? "",
        TextKind.OwnName => Account.Login?.Name,
        TextKind.Player => _client?.NameOf(new PlayerId(id)),
        TextKind.Item => id > ushort.MaxValue ? null : Content.FindItem(new ItemId((ushort)id))?.Name,
        TextKind.Recipe => Content.FindRecipe(id)?.Name,
        TextKind.Technology => Content.FindTechnology(id)?.Name,
        TextKind.Structure => Content.FindStructure(id)?.Name,
        TextKind.EntityType => id > ushort.MaxValue ? null : _game?.TypeOf((ushort)id)?.Name,
        TextKind.Piece => FindPiece(long.CreateSaturating(id))?.Name,
        TextKind.Plant => FindPlant(long.CreateSaturating(id))?.Name,
        _ => throw new ArgumentException($"There is no text of the kind {kind}."),
    };

    public Status GetItems(ItemsKind kind, int number, Output<Engine.Item> output)
    {
        var stock = kind switch
        {
            ItemsKind.Carried => _client?.Items ?? default,
            ItemsKind.Gained => new Stock(_lastResult.Gained, _lastResult.GainedBag),
            ItemsKind.Contents => new Stock(_lastResult.Contents, _lastResult.ContentsBag),
            ItemsKind.Inputs => RecipeOf(number).Inputs,
            ItemsKind.Outputs => RecipeOf(number).Outputs,
            ItemsKind.Cost => StructureOf(number).Cost,
            ItemsKind.Piece => PieceOf(number).Cost,
            ItemsKind.Plant => FindPlant(number)?.Gives ?? throw new ArgumentException($"There is no plant {number}."),
            _ => throw new ArgumentException($"There are no items of the kind {kind}."),
        };
        var count = 0;
        foreach (var _ in stock)
            count++;
        if (output.Reserve(count, out var room) is not Status.Ok and var failure)
            return failure;

        count = 0;
        foreach (var (item, units) in stock)
            room[count++] = new() { Number = item.Number, Units = units };
        return Status.Ok;
    }

    public Status GetStatistics(out Statistics statistics)
    {
        statistics = _client is not { Statistics: var counted, Network: var network } ? default : new()
        {
            Transfers = counted.Transfers,
            SessionsLost = counted.SessionsLost,
            Corrections = counted.Corrections,
            InputsMade = counted.InputsMade,
            InputsSafe = counted.InputsSafe,
            InputsSafeBroken = counted.InputsSafeBroken,
            InputsLost = counted.InputsLost,
            CorrectionMetresMax = (float)counted.CorrectionMetresMax,
            RoundTripSeconds = (float)network.RoundTrip.TotalSeconds,
            JitterSeconds = (float)network.Jitter.TotalSeconds,
            ViewDelaySeconds = (float)network.ViewDelay.TotalSeconds,
            LossIn = (float)network.LossIn,
            LossOut = (float)network.LossOut,
            BytesInPerSecond = (float)network.BytesInPerSecond,
            BytesOutPerSecond = (float)network.BytesOutPerSecond,
        };
        return Status.Ok;
    }

    public Status GetNetworkStatus(out NetworkStatus status)
    {
        var network = _client?.Network ?? default;
        status = new()
        {
            InputLagSeconds = (float)network.InputLag.TotalSeconds,
            SnapshotsPerSecond = (float)network.SnapshotsPerSecond,
            IsServerBusy = network.IsServerBusy ? 1 : 0,
            IsDownloadLimited = network.IsDownloadLimited ? 1 : 0,
            IsUploadLimited = network.IsUploadLimited ? 1 : 0,
        };
        return Status.Ok;
    }

    public Status Raycast(in TerrainRay ray, out TerrainHit hit)
    {
        var question = new GroundRayQuestion(
            _axes.Position(ray.From, "from"), _axes.Direction(ray.Direction, "direction"), ray.Length / _axes.Scale);
        if (question.Direction == default || question.LengthMetres is not > 0)
            throw new ArgumentException("A ray needs a direction and a length above 0.");

        hit = default;
        if (_client is not { Region.IsNone: false, Field: { } field }
            || !GroundQueries.TryRaycast(field, _client.Origin, question, out var at))
            return Status.None;

        hit.Position = _axes.Position(at.Position);
        hit.Normal = _axes.Direction(at.Normal);
        hit.Distance = at.DistanceMetres * _axes.Scale;
        hit.Material = (int)at.Material;
        return Status.Ok;
    }

    private Status GetAvatars(ReadOnlySpan<AvatarView> avatars, Output<PlayerAvatar> output)
    {
        var status = output.Reserve(avatars.Length, out var room);
        for (var i = 0; i < room.Length; i++)
            room[i] = _axes.Out(avatars[i]);
        return status;
    }

    private Layout LayoutOf(string role, int number) => _layouts.GetValueOrDefault((role, number)) ??
        throw new ArgumentException(
            _game is null ? "The client has no manifest." : $"The manifest of {_game.Name} has no {role} {number}.");

    private Recipe RecipeOf(int number) =>
        Content.FindRecipe((ulong)number) ?? throw new ArgumentException($"There is no recipe {number}.");

    private StructureKind StructureOf(int number) =>
        Content.FindStructure((ulong)number) ?? throw new ArgumentException($"There is no structure {number}.");
}
