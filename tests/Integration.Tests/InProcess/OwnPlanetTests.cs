using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>A game with its own planet: what its clients download, and what an operator posts to it.</summary>
[Trait("Tier", "2")]
public sealed class OwnPlanetTests
{
    [Fact]
    public async Task Clients_play_on_the_downloaded_planet_and_each_post_arrives_once()
    {
        var game = GameDefinition.Of<Highlands>();
        await using var mesh = await InProcessMesh.StartAsync(game: game);

        // A client without the game has nothing of the planet but the download.
        await using var plain = await Walker.EnterAsync(mesh, "ben");
        var planet = game.CreatePlanet(20261123, 8000);
        var downloaded = plain.Read(client => client.Planet!);
        Assert.Equal((7, false, planet.Surface(default)), (downloaded.Gravity, downloaded.HasSea, downloaded.Surface(default)));
        plain.Behaviour = Walker.AroundThePole;
        await plain.UntilAsync(client => client.Statistics.Transfers > 0 && client.Inventory[8] > 0, "crosses a border and gathers slate");
        Assert.InRange(
            plain.Read(client => client.WorldTime!.Value) - DateTimeOffset.UtcNow, TimeSpan.FromMinutes(-1), TimeSpan.FromMinutes(1));

        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync("ada", Walker.Password);
        Assert.Contains("is on its way", await mesh.OpsAsync("post", "ada", "Pay", "Coins=5", "--key", "order-1"));
        Assert.Contains("is not sent again", await mesh.OpsAsync("post", "ada", "Pay", "Coins=5", "--key", "order-1"));
        await using var ada = await Walker.EnterAsync(mesh, "ada", game: game);
        ada.Behaviour = _ => default;
        await mesh.OpsAsync("post", "bank/First Bank", "Transfer", $"Player={ada.Client.Player.Value}", "Coins=20");
        await ada.UntilAsync(client => client.Own<Highlands.Purse>().Coins >= 25 && client.Progress.Knows(40), "is paid and taught");
        var (purse, place) = ada.Read(client => (client.Own<Highlands.Purse>(), client.Position));
        Assert.Equal(25, purse.Coins);
        Assert.Equal(planet.FieldAt("warmth", place), purse.Warmth, 0.02f);

        var dug = await ada.DoAsync(client => client.Dig(client.Me.Body.Position + new Vector3(1, -0.5f, 0), 1));
        Assert.True(dug.Gained[(int)game.Content.MaterialNamed("slate")] > 0, $"{dug}");
        await AssertPresenceAsync(ada.Login, plain);
    }

    private static async Task AssertPresenceAsync(PlayerLogin ada, Walker ben)
    {
        await ada.AddFriendAsync("ben");
        Assert.Equal([new Friend("ben", ben.Client.Player, IsOnline: null)], await ada.GetFriendDetailsAsync());
        await ben.Login.AddFriendAsync("ada");
        await Wait.UntilAsync(async () => await ada.GetFriendDetailsAsync() is [{ IsOnline: true }], "ben is online");
        ben.Read(client =>
        {
            client.Leave();
            return true;
        });
        await Wait.UntilAsync(async () => await ada.GetFriendDetailsAsync() is [{ IsOnline: false }], "ben is offline");
    }
}
