using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client.Tests.Actions;

public sealed class ActionTests
{
    [Fact]
    public async Task Each_action_is_done_once_and_answered_once_although_packets_are_lost()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        server.LoseInputsEvery = 3;
        server.LoseSnapshotsEvery = 4;
        var answers = Answers(stage);
        stage.Run(30);
        var (client, place) = (stage.Client, Ahead(stage));
        uint[] asked = [client.Dig(place, 1), client.Fill(place, 0.5f, Material.Sand), client.Drop(place, Material.Iron, 200)];
        stage.Run(120);
        stage.Settle(server);

        Assert.Equal(asked, answers.Select(answer => answer.Number));
        Assert.All(answers, answer => Assert.Equal(ActionOutcome.Done, answer.Outcome));
        var done = server.Acting!.History.Select((input, index) => (input.Action, index)).Where(entry => entry.Action.Kind != PlayerActionKind.None).ToArray();
        Assert.Equal([PlayerActionKind.Dig, PlayerActionKind.Fill, PlayerActionKind.Drop], done.Select(entry => entry.Action.Kind));
        Assert.Equal([(byte)16, (byte)8, (byte)3], done.Select(entry => entry.Action.Size));
        Assert.All(done.Zip(done.Skip(1)), pair => Assert.True(pair.Second.index - pair.First.index >= PlayerAction.TicksBetween));
    }

    [Fact]
    public async Task What_is_made_or_learned_is_there_with_the_next_step_unless_it_cannot_be()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var (content, client, player, answers) = (GameContent.Standard, stage.Client, server.Acting!, Answers(stage));
        var (glass, kilns) = (content.Recipes.Single(recipe => recipe.Name == "melt glass"), content.Technologies[0]);
        player.Inventory[(int)Material.Sand] = 20;
        player.Progress = new Progress(kilns.Experience, 0);
        stage.Run(30);

        client.Learn(kilns);
        stage.Run(1);
        Assert.True(client.Progress.Knows(kilns.Number));
        client.Craft(glass, 2);
        client.Craft(glass);
        stage.Run(PlayerAction.TicksBetween);
        Assert.Equal((2 * glass.Gives[17], 4u), (client.Inventory[17], client.Inventory[(int)Material.Sand]));

        stage.Run(60);
        stage.Settle(server);
        Assert.Equal((player.Inventory, player.Progress), (client.Inventory, client.Progress));
        Assert.Equal([ActionRefusal.None, ActionRefusal.None, ActionRefusal.NotCarried], answers.Select(answer => answer.Refusal));
    }

    [Fact]
    public async Task A_trade_says_what_is_given_and_asked_and_the_game_hears_of_offers()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var offer = new TradeOffer(new PlayerId(7), new Goods(Material.Iron, 2), new Goods(new Item(18), 3), IsDone: false);
        var (bytes, heard) = (new byte[TradeOffer.Size], new List<TradeOffer>());
        stage.Client.TradeOffered += heard.Add;
        server.SendRaw(bytes[..offer.Write(bytes)]);
        stage.Run(30);
        Assert.Equal([offer], heard);

        stage.Client.Trade(offer.Player, offer.Asked, offer.Given);
        stage.Run(30);
        stage.Settle(server);
        Assert.Single(server.Acting!.History, input => input.Action == PlayerAction.Trade(offer.Player, offer.Asked, offer.Given));
    }

    [Fact]
    public async Task An_action_is_meant_where_it_was_pointed_at()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(30);
        var place = Ahead(stage);
        stage.Client.Dig(place, 1);
        stage.Run(1);
        var feet = stage.Client.Feet;
        stage.Run(30);
        stage.Settle(server);

        var action = Assert.Single(server.Acting!.History, input => input.Action.Kind == PlayerActionKind.Dig).Action;
        Assert.InRange((feet + new Vector3(action.X, action.Y, action.Z) / 1024 - place).Length(), 0, 0.003);
    }

    [Fact]
    public async Task Structures_are_built_opened_filled_emptied_and_dismantled()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(30);
        var (client, storage, chest) = (stage.Client, GameContent.Standard.Structures[0], new BodyId(77));
        client.Build(Ahead(stage), storage);
        client.Open(chest);
        client.Store(chest, Material.Iron, 640, Hand.Left);
        client.Fetch(chest, new Item(16), 3);
        client.Instruct(chest, GameContent.Standard.Recipes[2]);
        client.Dismantle(chest);
        stage.Run(150);
        stage.Settle(server);

        var done = server.Acting!.History.Select(input => input.Action).Where(action => action.Kind != PlayerActionKind.None).ToArray();
        Assert.Equal(
            [
                (PlayerActionKind.Build, Hand.Right, default, 0, storage.Item.Number), (PlayerActionKind.Store, Hand.Right, default, 0, 77),
                (PlayerActionKind.Store, Hand.Left, Material.Iron, 10, 77), (PlayerActionKind.Fetch, Hand.Right, new Item(16), 3, 77),
                (PlayerActionKind.Instruct, Hand.Right, default, GameContent.Standard.Recipes[2].Number, 77),
                (PlayerActionKind.Dismantle, Hand.Right, default(Item), 0, 77ul),
            ],
            done.Select(action => (action.Kind, action.Hand, action.Item, (int)action.Size, action.Target)));
    }

    [Fact]
    public async Task An_answer_that_comes_from_the_next_server_is_the_one_that_counts()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        var second = stage.Server("game-server-1");
        first.Offer(second);
        stage.RunUntil(() => second.Peer is not null);
        var answers = Answers(stage);
        stage.Run(30);
        first.MakesSafe = false;
        var backup = first.Acting!.Copy();
        stage.Client.Dig(Ahead(stage), 1);
        stage.Run(30);
        Assert.Empty(answers);

        first.Kill();
        backup.RegionEpoch++;
        second.Refusal = ActionRefusal.Blocked;
        second.TakeOver(backup);
        stage.RunUntil(() => answers.Count > 0);
        stage.Run(60);
        Assert.Equal((ActionOutcome.Refused, ActionRefusal.Blocked), (Assert.Single(answers).Outcome, answers[0].Refusal));
    }

    [Fact]
    public async Task An_answer_that_was_lost_with_its_server_is_unknown_and_does_not_stay_away()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        server.AnswersActions = false;
        var answers = Answers(stage);
        stage.Client.Dig(Ahead(stage), 1);
        stage.Run(2 * ProtocolLimits.TickRate);
        Assert.Empty(answers);
        stage.Run(2 * ProtocolLimits.TickRate);
        Assert.Equal(ActionOutcome.Unknown, Assert.Single(answers).Outcome);
    }

    [Fact]
    public async Task Who_does_not_play_or_asks_for_too_much_is_answered_too()
    {
        using var stage = new Stage();
        var answers = Answers(stage);
        stage.Client.Dig(Vector3.Zero, 1);
        stage.Run(1, stepping: false);
        Assert.Equal(ActionOutcome.NotPlaying, Assert.Single(answers).Outcome);

        await stage.PlayAsync();
        for (var i = 0; i < 70; i++)
            stage.Client.Dig(Ahead(stage), 1);
        stage.Run(1);
        Assert.Equal(6, answers.Count(answer => answer.Outcome == ActionOutcome.TooMany));
        stage.Client.Leave();
        stage.RunUntil(() => stage.Client.State == ClientState.Left, stepping: false);
        Assert.Equal(71, answers.DistinctBy(answer => answer.Number).Count());
        Assert.Equal(71, answers.Count);
    }

    [Fact]
    public async Task Wrong_use_throws_and_says_what_to_do()
    {
        using var stage = new Stage();
        Assert.Contains("from 0.5 to 2 m", Assert.Throws<ArgumentOutOfRangeException>(() => stage.Client.Dig(default, 3)).Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => stage.Client.Dig(new Vector3(float.NaN, 0, 0), 1));
        Assert.Contains(
            "must be 64 to", Assert.Throws<ArgumentOutOfRangeException>(() => stage.Client.Drop(default, Material.Iron, 5)).Message, StringComparison.Ordinal);
        Assert.Contains(
            "must be 1 to 255", Assert.Throws<ArgumentOutOfRangeException>(() => stage.Client.Craft(GameContent.Standard.Recipes[0], 256)).Message,
            StringComparison.Ordinal);
        Assert.Contains("1 to 200", Assert.Throws<ArgumentException>(() => stage.Client.Say(new string('a', 201))).Message, StringComparison.Ordinal);
        Assert.False(stage.Client.Say("Is anybody there?"));
        await stage.PlayAsync();
        Assert.Contains("call Connect once", Assert.Throws<InvalidOperationException>(stage.Client.Connect).Message, StringComparison.Ordinal);
        stage.Client.Dispose();
        Assert.Throws<ObjectDisposedException>(stage.Client.Poll);
    }

    private static Vector3 Ahead(Stage stage) => stage.Client.Feet + new Vector3(1, 0, 2);

    private static List<ActionResult> Answers(Stage stage)
    {
        var answers = new List<ActionResult>();
        stage.Client.ActionAnswered += answers.Add;
        return answers;
    }
}
