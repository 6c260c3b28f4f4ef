using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Directing;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Players keep crossing between servers while all of them talk.</summary>
[Trait("Tier", "2")]
public class MovingChatTests
{
    private const int Second = 90;

    private readonly Dictionary<PlayerId, List<string>> _said = [];
    private Scenario _mesh = null!;
    private bool _crosses = true;

    public static TheoryData<int, bool> SeedsAndClients => new MatrixTheoryData<int, bool>([1, 2, 3], [true, false]);

    [Theory]
    [MemberData(nameof(SeedsAndClients))]
    public void Every_line_arrives_once_and_in_order_through_transfers_and_migrations(int seed, bool allNumbered)
    {
        Begin(seed, id => allNumbered || id % 2 == 0);
        for (var i = 0; i < 6; i++)
        {
            Talk(5 * Second);
            _mesh.Move(_mesh.Clients[i].Last.Region);
        }

        Talk(5 * Second);

        Assert.True(_mesh.TransfersBetweenServers > 30 && _mesh.Regions.Sum(view => (int)view.Epoch - 1) >= 4, "too little happened");
        AssertHeard((_, _) => true);
    }

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    public void Every_line_arrives_once_and_in_order_through_a_failover(int seed)
    {
        Begin(seed, _ => true);
        Talk(5 * Second);
        _mesh.Clients.ForEach(Say);
        _mesh.Kill(_mesh.Servers.Values.MaxBy(node => node.Simulation.Status.Players)!.Name);
        Talk(10 * Second);

        Assert.Contains(_mesh.Clients, client => client.Losses > 0);
        AssertHeard((_, _) => true);
    }

    [Theory]
    [InlineData(11)]
    [InlineData(12)]
    [InlineData(13)]
    public void Every_announcement_arrives_once_and_in_order_through_transfers_and_a_failover(int seed)
    {
        const int Count = 30;
        Begin(seed, _ => true);
        for (var id = 0u; id < Count; id++)
        {
            if (id == Count / 2)
                _mesh.Kill(_mesh.Servers.Values.MaxBy(node => node.Simulation.Status.Players)!.Name);

            // Each server gets it at another time.
            foreach (var server in _mesh.Servers.Values.ToList())
            {
                server.Simulation.Announce(new Announcement(id, $"news {id}"));
                _mesh.Run(Second / 5);
            }
        }

        _mesh.Run(3 * Second);

        Assert.True(_mesh.TransfersBetweenServers > 10 && _mesh.Clients.Any(client => client.Losses > 0), "too little happened");
        var all = Enumerable.Range(0, Count).Select(id => $"news {id}");
        Assert.All(_mesh.Clients, client => Assert.Equal(all, client.Heard.Select(line => line.Text)));
    }

    [Fact]
    public void A_login_gets_the_announcements_of_the_last_30_seconds_only()
    {
        _mesh = new Scenario(servers: 1, seed: 14);
        foreach (var (id, text) in new[] { (1u, "old"), (2u, "recent") })
        {
            _mesh.Servers.Values.Single().Simulation.Announce(new Announcement(id, text));
            _mesh.Run(20 * Second);
        }

        var client = _mesh.Join(1);
        client.UseSdkChat();
        _mesh.Run(3 * Second);

        Assert.Equal(["recent"], client.Heard.Select(line => line.Text));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Blocks_and_mutes_hold_from_the_login_through_transfers_and_reconnects(bool numbered)
    {
        Begin(7, _ => numbered, settle: 0);
        Restrict();
        _mesh.DatabaseTicksMax = 20;
        Talk(10 * Second);
        _mesh.Run(Second);
        _mesh.Clients.ForEach(client => client.LoseEverything());
        Talk(10 * Second);

        Assert.All(_mesh.Clients, client => Assert.DoesNotContain(client.Heard, line => !MayHear(client.Id, line.Player)));
        Assert.Contains(_mesh.Clients[0].Heard, line => line.Player == new PlayerId(4));
        Assert.Contains(_mesh.Clients[3].Heard, line => line.Player == new PlayerId(2));
        Assert.Contains(_mesh.Clients[2].Heard, line => line.Player.IsNone && line.Text.Contains("muted", StringComparison.Ordinal));
    }

    [Fact]
    public void Without_the_database_chat_goes_on_and_blocks_and_mutes_outlast_a_reconnect()
    {
        _crosses = false;
        Begin(8, _ => true);
        Restrict();
        _mesh.Run(Second);
        _mesh.Database.Answers = false;
        Talk(2 * Second);
        _mesh.Clients.ForEach(client => client.LoseEverything());
        Talk(6 * Second);

        AssertHeard(MayHear);
    }

    [Fact]
    public void Without_the_database_blocks_and_mutes_follow_players_to_a_server_that_has_never_read_them()
    {
        const string Late = "game-server-3";
        _crosses = false;
        Begin(10, _ => true);
        Restrict();
        _mesh.Run(Second);
        _mesh.Database.Answers = false;
        _mesh.Start(Late);
        _mesh.RunUntil(() => _mesh.Mesh.Map.Servers.Count == 4);
        foreach (var name in _mesh.Servers.Keys.Where(name => name != Late).ToList())
        {
            _mesh.Kill(name);
            _mesh.Run(8 * Second);
        }

        Talk(3 * Second);

        Assert.Equal(6, _mesh.Servers[Late].Simulation.Players.Count);
        AssertHeard(MayHear);
    }

    [Fact]
    public void An_unblocked_player_is_heard_again()
    {
        Begin(9, _ => true);
        Restrict();
        _mesh.Run(Second);
        _mesh.Directives = new Directives();
        _mesh.Run(Second);
        Talk(3 * Second);

        AssertHeard((_, _) => true);
    }

    private static bool MayHear(PlayerId listener, PlayerId speaker) => speaker.Value != 3 && (listener.Value, speaker.Value) != (1, 2);

    private void Restrict() => _mesh.Directives = new Directives
    {
        Blocked = new[] { new PlayerId(2) }.ToLookup(_ => new PlayerId(1)),
        Muted = [new PlayerId(3)],
    };

    private void Begin(int seed, Func<ulong, bool> isNumbered, int settle = 3 * Second)
    {
        _mesh = new Scenario(servers: 3, seed) { LinkTicksMax = 6 };
        for (var id = 1ul; id <= 6; id++)
        {
            var client = _mesh.Join(id);
            _said[client.Id] = [];
            if (isNumbered(id))
                client.UseSdkChat();

            // Runs to and fro over the border x = 0.
            var right = (sbyte)127;
            client.Behaviour = _ =>
            {
                var x = client.Last.Region.IsNone ? 0 : WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position).X;
                right = Math.Abs(x) > 3 * WorldPosition.UnitsPerMetre ? (sbyte)(-127 * Math.Sign(x)) : right;
                return _crosses ? new PlayerInput(right, 0, 0, 0, PlayerButtons.Run) : default;
            };
        }

        _mesh.Run(settle);
    }

    // Each says two lines in a row, a little below the rate limit.
    private void Talk(int ticks) => _mesh.Run(ticks, () =>
    {
        foreach (var client in _mesh.Clients.Where(client => client.IsPlaying && (_mesh.Tick + 17 * client.Id.Value) % 97 is 0 or 9))
            Say(client);
    });

    private void Say(ScriptedPlayer client)
    {
        var text = $"line {_said[client.Id].Count}";
        if (client.Say(text))
            _said[client.Id].Add(text);
    }

    private void AssertHeard(Func<PlayerId, PlayerId, bool> mayHear)
    {
        _mesh.Run(3 * Second);
        foreach (var client in _mesh.Clients)
        {
            foreach (var (speaker, lines) in _said)
            {
                Assert.NotEmpty(lines);
                Assert.Equal(mayHear(client.Id, speaker) ? lines : [], client.Heard.Where(line => line.Player == speaker).Select(line => line.Text));
            }
        }
    }
}
