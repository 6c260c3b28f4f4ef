using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

public sealed class FaultBookTests
{
    private static readonly RegionId Region = new(0, 0, 4, 0);

    private readonly FaultBook _book = new();
    private readonly Healer _healer;
    private TimeSpan _now;

    public FaultBookTests() => _healer = new Healer(new MeshReports(electedAt: TimeSpan.Zero) { Faults = _book }, _book, new());

    private string[] Isolated => [.. _book.Isolations(MeshState.Empty).Select(isolation => isolation.Part.Kind)];

    [Fact]
    public void A_region_is_blamed_if_servers_still_die_in_it_without_the_player()
    {
        Die(FaultKind.Crashed, player: 1);
        Assert.Empty(Isolated);
        Die(FaultKind.Crashed, player: 1);
        Assert.Equal(["player"], Isolated);
        Die(FaultKind.Crashed, player: 2);
        Assert.Equal(["player", "region"], Isolated);
    }

    [Fact]
    public void Kills_that_find_the_tick_in_the_same_region_isolate_nothing()
    {
        for (var player = 0ul; player < 9; player++)
            Die(FaultKind.Vanished, player);
        Die(FaultKind.Vanished, player: 0);
        Die(FaultKind.Vanished, player: 1, place: "another stage");

        Assert.Empty(Isolated);
    }

    [Fact]
    public void Slow_ticks_that_end_and_deaths_long_ago_do_not_count()
    {
        Die(FaultKind.Crashed);
        _now += TimeSpan.FromMinutes(11);
        _book.Due(MeshState.Empty, _now);
        var slow = new[] { Die(FaultKind.Hung), Die(FaultKind.Hung) };
        Assert.Equal(["region"], Isolated);
        Assert.Empty(_book.Due(MeshState.Empty, _now));

        Array.ForEach(slow, server => _book.Heard(server, _now));

        Assert.Empty(Isolated);
        Assert.Empty(_book.Suspects);
    }

    [Theory]
    [InlineData(134, FaultKind.Crashed)]
    [InlineData(-1, FaultKind.Vanished)]
    [InlineData(137, null)]
    [InlineData(0, null)]
    internal void A_trail_counts_unless_the_process_was_ended_from_outside(int exitCode, FaultKind? kind)
    {
        var trail = $"{Guid.NewGuid()} {Convert.ToHexString([.. BitConverter.GetBytes(Region.Packed), .. new byte[16], 8, 1])}";

        Assert.Equal(kind, TickFault.OfTrail(default, trail, exitCode)?.Kind);
        Assert.All([trail[..36], trail[..60], trail + "00", ""], broken => Assert.Equal(
            exitCode == 134 ? default(RegionId) : null, TickFault.OfTrail(default, broken, exitCode)?.Region));
    }

    [Fact]
    public void Isolations_survive_log_and_snapshot()
    {
        Die(FaultKind.Crashed);
        Die(FaultKind.Crashed, place: new string('語', 300));
        var handler = new WorldPart(Handler: "OnAction<Größe>");
        MeshCommand[] commands =
        [
            new MeshCommand.Isolate(new(handler, "off")), new MeshCommand.Isolate(_book.Due(MeshState.Empty, _now).Single()),
            new MeshCommand.Reopen(handler), new MeshCommand.Reopen(new WorldPart(Region)),
        ];
        var state = MeshState.Empty.Apply(commands[..2]);

        Assert.True(MeshLogEntry.TryRead(MeshLogEntry.Write(commands), out var read));
        Assert.True(MeshSnapshot.TryRead(MeshSnapshot.Write(state), out var restored));

        Assert.Equal(commands, read);
        Assert.Equal(commands[..2], restored.Isolations.Select(isolation => new MeshCommand.Isolate(isolation)));
    }

    private IncarnationId Die(FaultKind kind, ulong player = 0, string place = "a stage")
    {
        var server = new Holder("game-server-0", new IncarnationId(Guid.NewGuid()));
        _healer.Note(new TickFault(server, kind, Region, new PlayerId(player), place) { IsExact = player != 0 }, MeshState.Empty, _now);
        _now += TimeSpan.FromSeconds(1);
        return server.Incarnation;
    }
}
