using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Whatever is due wakes its region, where nobody plays (rule G8).</summary>
public sealed class DeadlineTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly EntityAddress Tower = EntityAddress.Named(1, "tower");

    private static readonly GameDefinition Game = new(new InlineGame(game =>
    {
        game.Named(1, "bell").With<Rings>();
        game.Static(2, "candle", BodyShape.Sphere(1)).With<Flame>().ExpiresAfter(TimeSpan.FromHours(1));
        game.OnMessage<Ring, Rings>((c, ring, ref rings) =>
        {
            if (c.Now < ring.NotBefore)
                c.Post(c.Self, ring);
            else
                rings.Count++;
        });
        game.OnUndelivered<Ring>((c, _) => c.Post(Tower, new Ring()));
        game.OnRemoved<Flame>((c, _, ref _) => c.Post(Tower, new Ring()));
    }));

    private readonly Scenario _mesh =
        new(servers: 2, seed: 1, planning: new() { QuietAfter = TimeSpan.FromSeconds(3) }, game: new MeshSimulator(Game));

    private long Now => _mesh.Time.ToUnixTimeMilliseconds();

    [Theory]
    [InlineData("a timer")]
    [InlineData("the end of a wait for a player")]
    [InlineData("the end of a lifetime")]
    public void A_region_sleeps_until_something_is_due_and_again_afterwards(string what)
    {
        var (place, dueAt) = (Somewhere(0), Now + 25_000);
        var here = EntityAddress.Of(new BodyId(9), place);
        var post = new Message(new BodyId(7), MessagePurpose.Posted, 1, new PlayerId(99), here, dueAt);
        Store(what switch
        {
            "a timer" => Stored.Timer(7, 1, Tower, place, dueAt),
            "the end of a lifetime" => GameRig.Entity(Game, "candle", 7, place).ExpiringAt((uint)(dueAt / 1000)),
            _ => new Parcel(new PendingMessage(post), ParcelCause.Absence, dueAt).ToEntity(),
        });

        _mesh.Run(12 * Second);
        Assert.False(IsActive(place));
        _mesh.Run(11 * Second);
        Assert.Equal((true, 0), (IsActive(place), Rung()));
        _mesh.Run(20 * Second);

        Assert.Equal((false, 1), (IsActive(place), Rung()));
    }

    [Fact]
    public void A_message_that_is_posted_again_and_again_outlasts_the_time_for_which_nobody_wants_its_region()
    {
        var post = new Message(new BodyId(7), MessagePurpose.Posted, 1, Tower, Tower, Now + Message.PostedMilliseconds);
        Store((post with { Payload = new(BitConverter.GetBytes(Now + 20_000)) }).Row());

        _mesh.Run(27 * Second);

        Assert.Equal(1, Rung());
    }

    [Fact]
    public void A_stop_wakes_the_region_of_a_timer_but_not_that_of_a_lifetime()
    {
        _mesh.UsesTrueTime = false;
        _mesh.Run(5 * Second);
        var inAnHour = _mesh.Time.AddHours(1);
        Store(Stored.Timer(7, 1, Tower, Somewhere(0), inAnHour.ToUnixTimeMilliseconds()));
        Store(EntityRecord.Spawned(new BodyId(8), Game.TypeOf(2)!, Somewhere(1)).ExpiringAt((uint)inAnHour.ToUnixTimeSeconds()));

        _mesh.RestartAfter(TimeSpan.FromHours(8));
        _mesh.Run(20 * Second, () => Assert.False(IsActive(Somewhere(1))));

        Assert.Equal(1, Rung());
    }

    [Fact]
    public void Many_regions_that_are_overdue_wake_a_few_at_a_time()
    {
        const int count = 30;
        for (var i = 0; i < count; i++)
            Store(Stored.Timer(i + 1, 1, Tower, Somewhere(i), dueAt: 1));

        for (var second = 0; second < 40 && Rung() < count; second++)
        {
            _mesh.Run(Second);
            Assert.InRange(Enumerable.Range(0, count).Count(i => IsActive(Somewhere(i))), 0, 20);
        }

        Assert.Equal(count, Rung());
    }

    private static WorldPosition Somewhere(int index) => WorldPosition.FromMetres(index % 6 * 4000 - 9000, -8000, index / 6 * 4000 - 9000);

    private bool IsActive(WorldPosition place) => _mesh.Servers.Values.First().Simulation.Context.Map.RegionAt(place) is not null;

    private void Store(EntityRecord entity)
    {
        var row = GameRig.Row(entity);
        _mesh.Database.SetEntity(row.Cell, row.Id, row.State);
        _mesh.Database.Parcels.Write(row);
    }

    private int Rung()
    {
        var tower = _mesh.Database.Read([(RegionId.At(Tower.Place, RegionId.LevelMax), Tower.Id.Value)]);
        var components = tower is [var row] ? StoredRows.ReadEntity(row).Components : default;
        return components.Bytes is [_, _, var count] ? count : 0;
    }

    [Component(1, Seen.Never)]
    private record struct Rings(byte Count);

    [Component(2, Seen.Never)]
    private record struct Flame;

    [Message(1)]
    private record struct Ring(long NotBefore);
}
