// Logs in, digs a hole, runs over the nearest border and leaves: dotnet run --project samples/Walk http://127.0.0.1:8080
using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

using var gateway = new GatewayClient(new Uri(args.Length > 0 ? args[0] : "http://127.0.0.1:8080"));
await gateway.CreateAccountAsync("ada", "a long password"); // false if there is one already
using var client = new GameClient(new PlayerLogin(gateway, "ada", "a long password"));

client.StateChanged += state => Console.WriteLine($"{state}. {client.Problem}");
client.ActionAnswered += answer => Console.WriteLine($"{answer.Kind}: {answer.Outcome}.");
client.Connect();

var (region, way, end) = (default(RegionId), Vector3.Zero, TimeSpan.FromMinutes(1));
var clock = Stopwatch.StartNew();
while (client.State is not (ClientState.Left or ClientState.Failed))
{
    if (client.State == ClientState.Playing && region.IsNone)
    {
        region = client.Region;
        way = client.Position.X < 0 ? Vector3.UnitX : -Vector3.UnitX; // regions meet where x is 0
        Console.WriteLine($"{client.Name} is in region {region} on {client.Server}.");
        client.Dig(client.Feet + 2 * Vector3.UnitZ, radiusMetres: 1);
    }
    else if (client.Region != region)
    {
        region = client.Region;
        end = clock.Elapsed + TimeSpan.FromSeconds(1);
        Console.WriteLine($"{client.Name} crossed the border to {region} on {client.Server}.");
    }
    else if (clock.Elapsed > end)
    {
        client.Leave();
    }

    // A game calls Update once per frame, at any frame rate, and then draws client.Me, client.Others and client.Bodies.
    var (yaw, pitch) = client.Heading(way);
    client.Update(new PlayerInput(Right: 0, Forward: way == Vector3.Zero ? (sbyte)0 : (sbyte)127, yaw, pitch, PlayerButtons.Run));
    Thread.Sleep(1000 / 72);
}

Console.WriteLine(client.Statistics);
