using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>A tick outlasts the lease, which is then renewed. No message that is sent only once may be lost.</summary>
public class LongTickTests
{
    private readonly Scenario _mesh = new(servers: 3, seed: 31);
    private int _stalls;

    [Fact]
    public void A_client_gets_its_welcome()
    {
        StallOn(MessageKind.Welcome);
        var client = _mesh.Join(1);

        _mesh.Run(200);

        Assert.InRange(_stalls, 1, 3);
        Assert.Equal(_stalls, client.Welcomes);
    }

    [Fact]
    public void An_action_gets_its_answer()
    {
        var dug = DigWithStall(() => StallOn(MessageKind.ActionAnswer), isAcrossBorder: false).Answers.Values;

        Assert.Equal(ActionRefusal.None, Assert.Single(dug).Refusal);
    }

    [Fact]
    public void An_action_across_a_border_gets_its_answer()
    {
        var dug = DigWithStall(() => StallOn(RemoteActionRequest.Kind), isAcrossBorder: true).Answers.Values;

        Assert.Equal(ActionRefusal.None, Assert.Single(dug).Refusal);
    }

    [Fact]
    public void A_trading_partner_gets_the_offer()
    {
        var (ada, bob) = TradersTests.Together(_mesh, -20f, -22.4f);
        var gift = new Goods(Material.Iron, 2);
        StallOn(MessageKind.TradeOffer);

        RemoteActionTests.Do(_mesh, ada, PlayerAction.Trade(bob.Id, gift, default));

        Assert.Equal(1, _stalls);
        Assert.Equal(new TradeOffer(ada.Id, gift, default, IsDone: true), Assert.Single(bob.Offers));
    }

    [Fact]
    public void The_client_gets_a_terrain_edit()
    {
        var client = DigWithStall(() => StallOn(MessageKind.GroundDelta), isAcrossBorder: false);

        DiggersTests.AssertSameGround(_mesh, client);
    }

    [Fact]
    public void The_neighbours_get_a_terrain_edit()
    {
        DigWithStall(() => StallOn(ChunkCopy.Kind), isAcrossBorder: false);

        foreach (var (chunk, stamp) in DiggersTests.Ground(_mesh))
            Assert.All(_mesh.Servers.Values, node => Assert.Equal(stamp, node.Simulation.Terrain.StampOf(chunk)));
    }

    /// <summary>Without the lists, terrain stays unknown and machines near the border stand still.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_neighbours_get_the_list_of_each_region_even_if_it_is_empty(bool ofTerrain)
    {
        var kind = ofTerrain ? ChunkList.Kind : EntityList.Kind;
        var listed = new HashSet<(string Peer, ulong Region)>();
        _mesh.Carries = (_, to, frame) =>
        {
            if (frame[0] == kind)
                listed.Add((to, BitConverter.ToUInt64(frame, 1)));
            return true;
        };
        StallOn(kind, toPeer: true);
        _mesh.Run(90);
        _mesh.Stalls = _ => false;
        _mesh.Run(200);

        Assert.True(_stalls > 0);
        Assert.Contains(_mesh.Acting(), owned => owned.Region.Entities.Count == 0);
        Assert.Equivalent(_mesh.Acting().SelectMany(owned => owned.Region.Borders.Select(border => (border.Peer, owned.Region.Id.Packed))), listed);
    }

    private ScriptedPlayer DigWithStall(Action stall, bool isAcrossBorder)
    {
        _mesh.Run(100);
        var (client, way) = RemoteActionTests.StandingBeforeTheFace(_mesh);
        stall();
        var dig = new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, isAcrossBorder ? way : default, 0, 0, 0);
        RemoteActionTests.Do(_mesh, client, dig);

        Assert.True(_stalls > 0);
        Assert.NotEmpty(DiggersTests.Ground(_mesh));
        return client;
    }

    private void StallOn(MessageKind kind) => StallOn((byte)kind, toPeer: false);

    private void StallOn(byte kind) => StallOn(kind, toPeer: true);

    private void StallOn(byte kind, bool toPeer) => _mesh.Stalls = node =>
    {
        var output = node.Simulation.Output;
        var stalls = output.Entries.Any(entry => (toPeer ? entry.Peer is not null : entry.Connection > 0) && output.Bytes(entry)[0] == kind);
        _stalls += stalls ? 1 : 0;
        return stalls;
    };
}
