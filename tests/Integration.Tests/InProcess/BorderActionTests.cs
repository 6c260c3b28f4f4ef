using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>A game that uses the SDK does not notice a region border.</summary>
[Trait("Tier", "2")]
public sealed class BorderActionTests
{
    private const float Z = -16;

    [Fact]
    public async Task Digging_trading_and_taking_across_a_border_succeed_at_the_first_call_and_take_effect_once()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var digger = await Walker.EnterAsync(mesh, "border-digger", spawn: Spawn.At(-4, Z));
        await using var friend = await Walker.EnterAsync(mesh, "border-friend", spawn: Spawn.At(4, Z));

        // The ground here is within the transfer hysteresis of a horizontal border, so a player who spawned uphill still belongs to the region above.
        // Crossing x = 0 puts each into the region that it stands in.
        await Task.WhenAll(WalkAsync(digger, -4, 4, 0.8f), WalkAsync(friend, 4, -4, -1.2f));
        var home = digger.Read(client => client.Region);
        Assert.NotEqual(home, friend.Read(client => client.Region));

        var dug = await DoAsync(digger, client => client.Dig(client.Feet + new Vector3(-1.5f, 0, -2.5f), 0.75f));
        Assert.NotEqual(home, digger.Read(client => client.Region));
        var material = (Material)Enumerable.Range(0, Inventory.MaterialCount).MaxBy(i => dug.Gained[i]);

        await WalkAsync(digger, 4, 0.8f);
        await DoAsync(digger, client => client.Trade(friend.Client.Player, new Goods(material, 1)));
        await friend.UntilAsync(client => client.Inventory.Total > 0, "has the gift");

        var dropped = await DoAsync(friend, client => client.Drop(client.Feet + new Vector3(0, 0.5f, 1), material, 64));
        await WalkAsync(digger, 4, 0.8f);
        await DoAsync(digger, client => client.Take(new BodyId(dropped.Body)));

        await Task.WhenAll(digger.SettleAsync(), friend.SettleAsync());
        Assert.Equal((dug.Gained, default), (digger.Read(client => client.Inventory), friend.Read(client => client.Inventory)));
    }

    private static async Task<ActionResult> DoAsync(Walker walker, Func<GameClient, uint> action)
    {
        var result = await walker.DoAsync(action);
        Assert.Equal((ActionOutcome.Done, ActionRefusal.None), (result.Outcome, result.Refusal));
        return result;
    }

    private static async Task WalkAsync(Walker walker, params float[] stops)
    {
        walker.Read(client => client.Origin = Surroundings.Pole(client.Planet!));
        foreach (var x in stops)
        {
            walker.Behaviour = client =>
            {
                var metres = Way(client).Length();
                return new PlayerInput(0, (sbyte)Math.Min(127, metres * 100), client.Heading(Way(client)).Yaw, 0, metres > 3 ? PlayerButtons.Run : 0);
            };
            await walker.UntilAsync(client => Way(client).Length() < 0.15f && (client.Region.X < 0) == (x < 0), $"is at x = {x}");

            Vector3 Way(GameClient client) => new(x - client.Feet.X, 0, Z - client.Feet.Z);
        }

        walker.Behaviour = _ => default;
        Assert.True(walker.Read(client => client.Region.Contains(client.Position)));
    }
}
