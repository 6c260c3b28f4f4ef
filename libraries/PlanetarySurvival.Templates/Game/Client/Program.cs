// Plays for 15 seconds: dotnet run --project Client [GATEWAY]. A real client does the same in its engine's frame loop, and draws client.Bodies.
using System.Diagnostics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using Rules;

using var gateway = new GatewayClient(new Uri(args.Length > 0 ? args[0] : "http://127.0.0.1:8080"));
await gateway.CreateAccountAsync("ada", "a long password"); // false if there is one already
using var client = new GameClient(new PlayerLogin(gateway, "ada", "a long password"), new GameClientOptions { Game = GameDefinition.Of<Pasture>() });
client.StateChanged += state => Console.WriteLine($"{state}. {client.Problem}");
client.Connect();

var (clock, seconds) = (Stopwatch.StartNew(), 0);
while (client.State is not (ClientState.Left or ClientState.Failed))
{
    client.Update(default);
    Thread.Sleep(1000 / 72);
    if (client.State != ClientState.Playing || clock.Elapsed.TotalSeconds < 1)
        continue;

    clock.Restart();
    if (client.IsGameActive)
        Play();
    if (++seconds == 15)
        client.Leave();
}

return client.State == ClientState.Left ? 0 : 1;

void Play()
{
    foreach (var body in client.Bodies)
    {
        if (client.Read<Fleece>(body.Id) is { Wool: > 0 })
            client.Perform(new Shear(), body.Id);
    }

    Console.WriteLine($"{client.Name} has {client.Items[client.Content.ItemNamed("wool").Id]} wool.");
}
