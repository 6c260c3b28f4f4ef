using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Ops.Tests.Messages;

public sealed class StuckCommandTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    private const long Now = 1_800_000_000_000;
    private const long Hour = 3_600_000;

    private static readonly EntityAddress Auction = EntityAddress.Of(new BodyId(0xa7), WorldPosition.FromMetres(-10, 7990, 5));

    [Fact]
    public async Task It_names_what_is_late_and_nothing_that_only_waits()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        Assert.Equal("Nothing is stuck.\n", (await world.OpsAsync("stuck")).Output);
        await StoreAsync(world);

        var run = await world.OpsAsync("stuck");

        Assert.Matches(
            @"(?s)Hammer\W+timer\W+1\W+5 stone\W+02:00:00\W+000000000000001f\W+00000000000000a7.*Hammer\W+waiting\W+2\W+10 stone",
            run.Output);
        Assert.Equal("[]\n", (await world.OpsAsync("stuck", "--late", "3h", "--json")).Output);
    }

    [Theory]
    [InlineData("Say what to cancel")]
    [InlineData("Nothing was cancelled.", "--message", "hammer")]
    public async Task Without_a_selection_and_a_confirmation_nothing_changes(string error, params string[] selection)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await StoreAsync(world);

        Assert.StartsWith(error, (await world.OpsAsync(["cancel", .. selection])).Errors, StringComparison.Ordinal);
        Assert.Empty(await world.OrderedAsync());
    }

    [Fact]
    public async Task It_cancels_in_regions_and_among_the_parcels()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        await CancelAsync(world);
    }

    internal static async Task CancelAsync(LitteredWorld world)
    {
        await StoreAsync(world);

        var run = await world.OpsAsync("cancel", "--message", " HAMMER ", "--yes", "--wait", "0");

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Equal([31ul, 32], (await world.OrderedAsync()).Where(id => id > 30));
        var due = await new ParcelTable(world.Source).CollectAsync(new([new(LitteredWorld.Region, 1, 10, [])], Now + 1000), default);
        var message = StoredRows.ParcelOf(Assert.Single(due[LitteredWorld.Region]))!.Content!.Value;
        Assert.Equal((33ul, MessagePhase.Returning, 5u), (message.Id.Value, message.Phase, message.Units));
    }

    private static async Task StoreAsync(LitteredWorld world)
    {
        var now = $"'{DateTimeOffset.FromUnixTimeMilliseconds(Now):yyyy-MM-dd HH:mm:ss}+00:00'";
        await world.ScalarAsync($"UPDATE world_clock SET world_at = {now}, settled_at = {now}");
        await world.ScalarAsync("INSERT INTO world_content (kind, number, name) VALUES ('message', 10, 'Hammer')");
        BodilessRecord[] records =
        [
            new GameTimer(Hammer(31), Now - 2 * Hour), new PendingMessage(Hammer(32)),
            new Parcel(new PendingMessage(Hammer(33)), ParcelCause.Pause, Now + 60_000), new GameTimer(Hammer(34), Now + Hour),
            new Parcel(new PendingMessage(Hammer(35)), ParcelCause.Absence, Now + Hour),
        ];
        await world.SaveAsync([.. records.Select(record => LitteredWorld.Row(record.ToEntity()))]);
    }

    private static Message Hammer(ulong id) =>
        new Message(new BodyId(id), MessagePurpose.Posted, 10, Auction, Auction, Now - Hour + Message.PostedMilliseconds)
        {
            Item = Material.Stone,
            Units = 5,
        }.In(MessagePhase.Waiting);
}
