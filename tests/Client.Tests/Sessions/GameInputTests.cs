using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>What a game adds to the client's inputs.</summary>
public sealed class GameInputTests
{
    [Fact]
    public async Task Inputs_name_the_movement_factors_and_a_long_action_sends_its_tail_until_it_is_applied()
    {
        using var stage = new Stage(new GameClientOptions { Game = GameDefinition.Of<Speech>() });
        var server = await stage.PlayAsync();

        // Component 0 with unchanged factors in generation 3.
        var update = new ComponentUpdate { Id = Stage.Player.Value, IsPlayer = true, Components = [0, 5, 0, 0, 0, 0, 3] };
        var message = new byte[1 + update.Size];
        var writer = new WireWriter(message);
        writer.Byte((byte)MessageKind.ComponentUpdates);
        update.Write(ref writer);
        server.SendRaw(message[..writer.Length]);
        stage.RunUntil(() => stage.Client.IsGameActive);
        stage.Client.Perform(new Shout(new ShortText("hello, world")));
        stage.RunUntil(() => server.Acting!.History.Exists(input => input.Action.IsWide));
        stage.Settle(server);

        var sequence = server.Acting!.History.FindIndex(input => input.Action.IsWide) + 1;
        Assert.NotEmpty(server.Tails);
        Assert.All(server.Tails, tail =>
            Assert.Equal([(byte)MessageKind.ActionTail, .. BitConverter.GetBytes(sequence), .. " world"u8], tail));
        Assert.Equal(3, (byte)server.Acting.History[^1].Buttons >> 5);
    }

    [Action(1)]
    private record struct Shout(ShortText Text);

    private sealed class Speech : IGame
    {
        public void Define(GameBuilder game) => game.OnAction<Shout>((_, _) => { });
    }
}
