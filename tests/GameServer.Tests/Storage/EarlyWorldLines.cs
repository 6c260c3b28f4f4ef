using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Lists a world as the expected files of the releases up to 1.3 do, which have the bytes of components and messages.</summary>
internal static class EarlyWorldLines
{
    /// <summary>Lines for each edited chunk, entity, player and mail. The time of day stands still, so machines do not work.</summary>
    public static async Task<string[]> ReadAsync(OpenedWorld world, bool hasClans)
    {
        var lines = world.Simulation.Regions.SelectMany(region => Describe(world.Simulation, world.Server.Get<Planet>(), region))
            .Order(StringComparer.Ordinal).ToList();
        lines.AddRange(world.PagedOut.Select(chunk => $"was paged out: chunk {chunk.X} {chunk.Y} {chunk.Z}").Order(StringComparer.Ordinal));

        for (var id = 1ul; id <= 3; id++)
        {
            var row = await world.ClaimAsync(new PlayerId(id));
            lines.Add($"row of player {id}: {row.Outcome} at {row.Place?.X} {row.Place?.Y} {row.Place?.Z}, {Describe(row.Inventory, row.Progress)}");
            lines.AddRange(DescribeGame($"row of player {id}", PlayerGameState.Of(row.Extension)));
        }

        foreach (var name in hasClans ? ["Red Foxes", "red  foxes", "Bären"] : Array.Empty<string>())
        {
            var address = EntityAddress.Named(SurvivalWithClans.ClanType, name);
            lines.Add($"clan '{name}': {DescribeGame(world.Entities.Single(entity => entity.Body.Id.Value == address.Id.Value))}");
        }

        if (world.Entities.Any(entity => RecordOf(entity) is PendingMessage))
        {
            lines.AddRange((await world.ReadMailAsync()).Select(mail => $"mail {mail.Number} to {mail.Player.Value}: {Describe(mail.Items!.Value)}"));
            world.StartGame();
            lines.AddRange(Run(world, "after 30 ticks"));
        }

        if (world.Entities.Any(entity => RecordOf(entity) is GameTimer))
        {
            world.Time += TimeSpan.FromHours(3);
            lines.AddRange(Run(world, "three hours later"));
        }

        return [.. lines, .. await WorldLines.ReadReportsAndTimeAsync(world.Database)];
    }

    private static IEnumerable<string> Run(OpenedWorld world, string when)
    {
        world.RunWithoutSaving(ticks: 30);
        return world.Entities.Where(entity => entity.IsOutsidePhysics).Select(entity => $"{when}: {DescribeGame(entity)}").Order(StringComparer.Ordinal);
    }

    private static IEnumerable<string> Describe(Simulation.Simulation world, Planet planet, OwnedRegion region)
    {
        foreach (var chunk in world.Terrain.Of(region.Id))
            yield return $"chunk {chunk.X} {chunk.Y} {chunk.Z}: voxels {WorldLines.HashVoxels(world, planet, chunk)}";

        foreach (var lump in Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]))
        {
            if (lump.Motion != EntityMotion.None)
            {
                yield return $"{DescribeGame(lump)} at {lump.Body.Place.X} {lump.Body.Place.Y} {lump.Body.Place.Z}";
                continue;
            }

            yield return lump.Structure is { } built
                ? $"structure {lump.Body.Id.Value}: kind {lump.Item.Number} of {built.Owner.Value}, recipe {built.State.Recipe}, {Describe(built.Contents)}"
                : $"drop {lump.Body.Id.Value}: {lump.Units} of item {lump.Item.Number}";
        }

        foreach (var line in region.Players.SelectMany(player => DescribeGame($"player {player.Id.Value}", player.Game)))
            yield return line;
        foreach (var player in region.Players)
            yield return $"player {player.Id.Value}: {Describe(player.Inventory, player.Progress)}";
    }

    private static BodilessRecord? RecordOf(in EntityRecord entity) => entity.HasBody ? null : BodilessFormat.Read(entity);

    private static string DescribeGame(in EntityRecord entity)
    {
        var components = entity.Components;
        if (RecordOf(entity) is PendingMessage { Message: { Purpose: MessagePurpose.Near, Units: 0, Payload: var payload } near })
        {
            // As releases up to 1.3 stored it.
            byte[] bytes = [.. components.Bytes[..BodilessFormat.HeaderSize], .. payload.Bytes];
            return $"Message {near.Id.Value}: type {near.Number}, {Convert.ToHexStringLower(bytes)}";
        }

        var kind = RecordOf(entity) switch { GameTimer => "Timer", VisitedCells => "Visits", _ => $"{entity.Motion}" };
        return $"{kind} {entity.Body.Id.Value}: type {entity.Type}, {Convert.ToHexStringLower(components.Bytes)}";
    }

    private static string[] DescribeGame(string whose, PlayerGameState game) => game.Encoded.IsEmpty ? [] :
    [
        $"{whose}: last mail {game.MailNumber}, {Describe(new Stock(default, game.Bag))}, {Convert.ToHexStringLower(game.Components)}",
    ];

    private static string Describe(Stock items)
    {
        var text = "items";
        foreach (var (item, units) in items)
            text += $" {item.Number}:{units}";
        return text;
    }

    private static string Describe(Inventory inventory, Progress progress) =>
        $"{Describe(inventory)}, experience {progress.Experience}, technologies {progress.Technologies:x}";

    private static string Describe(Inventory inventory) =>
        $"items [{string.Join(' ', Enumerable.Range(0, Inventory.ItemCount).Where(i => inventory[i] > 0).Select(i => $"{i}:{inventory[i]}"))}]";
}
