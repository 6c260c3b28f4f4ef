using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Messages and timers want more regions than the map has room for (rule G8).</summary>
[Trait("Tier", "2")]
public sealed class WakingTests(ITestOutputHelper output)
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly Planet Planet = new(7, 29_000);

    private static readonly GameDefinition Game = new(new InlineGame(game =>
    {
        game.Players.With<Rings>();
        game.Static(1, "bell", BodyShape.Sphere(1)).With<Rings>();
        game.OnMessage<Ring, Rings>((_, _, ref rings) => rings.Count++);
    }));

    /// <summary>One place on the ground in each of some thousand regions, in the order of their ids.</summary>
    private static readonly WorldPosition[] Places =
    [
        .. Enumerable.Range(0, 20_000).Select(Spiral).Select(Planet.SurfaceRoughly).DistinctBy(place => RegionId.At(place))
            .OrderBy(place => RegionId.At(place)),
    ];

    private readonly List<EntityRecord> _bells = [];
    private Scenario _mesh = null!;
    private ulong _lastId;

    private long Expiry => _mesh.Time.ToUnixTimeMilliseconds() + Message.PostedMilliseconds;

    [Fact]
    public void A_login_takes_as_long_as_usual_while_messages_and_timers_want_2000_regions_and_all_of_them_get_their_turn()
    {
        Start(regionsMax: 512);
        _mesh.Run(2 * Second);
        var usual = Enumerable.Range(1, 3).Max(LogIn);
        for (var i = 0; i < 2000; i++)
            Store(Bell(Places[i]), from: i % 20 == 0 ? null : Places[i % 4 + 1]);

        var (longest, most) = (0u, 0);
        for (var id = 4; id < 10; id++)
        {
            _mesh.Run(8 * Second, () => most = Math.Max(most, _mesh.Mesh.Map.Regions.Count));
            longest = Math.Max(longest, LogIn(id));
        }

        output.WriteLine($"Logins took {usual} ticks before and {longest} meanwhile, with up to {most} regions.");
        Assert.InRange(longest, 0u, usual + Second / 2);
        Assert.InRange(most, 0, 3 * 64);
        AwaitAllRung(seconds: 300);
    }

    [Fact]
    public void Prizes_for_2000_offline_players_activate_no_region_and_delay_no_login()
    {
        Start(regionsMax: 512);
        _mesh.Run(2 * Second);
        var usual = Enumerable.Range(1, 3).Max(LogIn);
        for (var id = 4ul; id < 2004; id++)
        {
            var to = EntityAddress.Of(new PlayerId(id), Places[id]);
            Store((new Message(new BodyId(id), MessagePurpose.Posted, 1, to, default, Expiry) with { Place = Places[0] }).Row());
        }

        _mesh.RunUntil(() => _mesh.RegionAt(Places[0]) is not null);
        var longest = Enumerable.Range(4, 6).Max(LogIn);
        _mesh.Run(5 * Second);

        output.WriteLine($"Logins took {usual} ticks before and {longest} meanwhile, with {_mesh.Mesh.Map.Regions.Count} regions.");
        Assert.InRange(longest, 0u, usual + Second / 10);
        Assert.InRange(Places[4..2004].Count(place => _mesh.RegionAt(place) is not null), 0, 4);
        Assert.Equal(2000 - 6, _mesh.Database.Parcels.Waiting.Count());
    }

    [Fact]
    public void Senders_that_fill_the_budget_make_way_for_their_recipients()
    {
        Start(regionsMax: 16);
        for (var i = 0; i < 20; i++)
            Store(Bell(Places[100 + i]), from: Places[i]);

        AwaitAllRung(seconds: 120);
    }

    [Fact]
    public void A_sender_with_hundreds_of_destinations_holds_up_no_other_region_of_its_server()
    {
        Start(regionsMax: 512);
        for (var i = 0; i < 700; i++)
            Store(Bell(Places[i]), from: Planet.Surface(WorldPosition.FromMetres(300, Planet.RadiusMetres, 300)));
        _mesh.Run(3 * Second);
        var sender = _mesh.Acting().MaxBy(owned => owned.Region.Entities.Count);

        var other = sender.World.Regions.First(region => region != sender.Region);
        sender.World.Regions.Destinations.Want(Places[^1], other);

        _mesh.RunUntil(() => _mesh.RegionAt(Places[^1]) is not null || _mesh.Tick > 10 * Second);
        Assert.NotNull(_mesh.RegionAt(Places[^1]));
    }

    [Fact]
    public void The_hundredth_login_of_a_minute_gets_its_region_at_once()
    {
        Start(regionsMax: 512);
        foreach (var place in Places[..100])
        {
            _mesh.Servers.Values.First().Await(RegionId.At(place));
            _mesh.Run(2);
        }

        _mesh.Run(Second);

        Assert.All(Places[..100], place => Assert.NotNull(_mesh.RegionAt(place)));
    }

    private void Start(int regionsMax) =>
        _mesh = new(servers: 3, seed: 1, planning: new() { RegionsMax = regionsMax }, game: new MeshSimulator(Game), planet: Planet);

    /// <summary>Returns the ticks that it takes, in a region that nothing else wants.</summary>
    private uint LogIn(int id)
    {
        var (place, began) = (Planet.Surface(Places[^(20 * id)]), _mesh.Tick);
        _mesh.Database.Add(new PlayerId((ulong)id), new Database.PlayerRow(0, 0, RegionId.At(place, RegionId.LevelMax), place, default));
        var player = _mesh.Join((ulong)id);
        _mesh.RunUntil(() => player.IsPlaying);
        return _mesh.Tick - began;
    }

    private void AwaitAllRung(int seconds)
    {
        for (var left = seconds; left > 0 && _bells.Exists(bell => Rung(bell) == 0); left--)
            _mesh.Run(Second);

        output.WriteLine($"The work was done after {_mesh.Tick / Second} s.");
        Assert.Equal(_bells.Count, _bells.Count(bell => Rung(bell) == 1));
    }

    private EntityRecord Bell(WorldPosition place)
    {
        _bells.Add(GameRig.Entity(Game, "bell", ++_lastId, place));
        Store(_bells[^1]);
        return _bells[^1];
    }

    /// <summary>A message that is on its way from a place to a bell, or else the bell's own timer, which is overdue.</summary>
    private void Store(EntityRecord bell, WorldPosition? from)
    {
        var to = EntityAddress.Of(bell.Body.Id, bell.Body.Place);
        var post = new Message(new BodyId(++_lastId), MessagePurpose.Posted, 1, to, default, Expiry);
        Store(from is { } place ? (post with { Place = place }).Row() : Stored.Timer((int)_lastId, 1, to, to.Place, dueAt: 1));
    }

    private void Store(EntityRecord entity)
    {
        var row = GameRig.Row(entity);
        _mesh.Database.SetEntity(row.Cell, row.Id, row.State);
    }

    private int Rung(EntityRecord bell)
    {
        var row = Assert.Single(_mesh.Database.Read([(RegionId.At(bell.Body.Place, RegionId.LevelMax), bell.Body.Id.Value)]));
        var components = StoredRows.ReadEntity(row).Components;
        return components.Bytes is [_, _, var count] ? count : 0;
    }

    // A Fibonacci lattice, without the north pole.
    private static WorldPosition Spiral(int index)
    {
        var (y, angle) = (0.98 - 1.98 * index / 20_000, index * Math.PI * (3 - Math.Sqrt(5)));
        var radius = Planet.RadiusMetres * Math.Sqrt(1 - y * y);
        return WorldPosition.FromMetres(radius * Math.Cos(angle), Planet.RadiusMetres * y, radius * Math.Sin(angle));
    }

    [Component(1, Seen.Never)]
    private record struct Rings(byte Count);

    [Message(1)]
    private record struct Ring;
}
