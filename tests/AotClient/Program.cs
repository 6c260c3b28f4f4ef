// With a gateway it plays until an action of the game is answered. Without one it prints the cookbook's manifest, which has the order
// of the fields of nested structs, and the members of enums.
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.Native.Manifests;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Samples.Cookbook;

if (args is not [var address])
{
    Console.Write(GameManifest.Of(GameDefinition.Of<CookbookGame>()).ToJson());
    return 0;
}

using var gateway = new GatewayClient(new Uri(address));
await gateway.CreateAccountAsync("ahead", "a long password");
var options = new GameClientOptions { Game = GameDefinition.Of<Survival>(), RequireMatchingGame = true };
using var client = new GameClient(new PlayerLogin(gateway, "ahead", "a long password"), options);
client.ActionAnswered += result =>
{
    Console.WriteLine($"Heal: {result.Refusal}, with a health of {client.Own<Health>().Left}.");
    client.Leave();
};
client.Connect();
for (var hasActed = false; client.State is not (ClientState.Left or ClientState.Failed); Thread.Sleep(1000 / 72))
{
    client.Update(default);
    if (client.IsGameActive && !hasActed)
        hasActed = client.Perform(new Heal()) > 0;
}

Console.WriteLine($"{client.State}. {client.Problem}");
return client.State == ClientState.Left ? 0 : 1;
