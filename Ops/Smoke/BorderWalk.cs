using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Ops.Smoke;

/// <summary>Runs a new player into another region, and waits until all its inputs are durable.</summary>
internal sealed class BorderWalk(GameClient client, CancellationToken cancellation)
{
    private static readonly TimeSpan StageMax = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Frame = TimeSpan.FromSeconds(1.0 / 90);

    // Ten seconds in one direction, then in the other, in case a structure or a pit is in the way.
    private const int InputsPerDirection = 900;

    /// <summary>Returns what went wrong, or null.</summary>
    public static async Task<string?> RunAsync(PlayerLogin login, Action<string> say, CancellationToken cancellation)
    {
        using var client = new GameClient(login, new GameClientOptions { UseRelay = true });
        var walk = new BorderWalk(client, cancellation);
        client.Connect();
        if (await walk.UntilAsync("enter the world", () => client.State == ClientState.Playing, client.Poll) is { } notEntered)
            return notEntered;

        var first = client.Region;
        say($"Entered region {first} on {client.Server}.");
        var failure = await walk.UntilAsync("reach another region", () => client.Region != first, walk.RunToBorder) ??
            await walk.UntilAsync("have its inputs confirmed as durable", () => client.Statistics.InputsSafe == client.Statistics.InputsMade, client.Poll);
        if (failure is null)
            say($"Crossed the border into region {client.Region} on {client.Server}.");
        if (client.Statistics.SessionsLost > 0)
            failure ??= "The player lost its session on the way.";

        client.Leave();
        var notLeft = await walk.UntilAsync("leave", () => client.State == ClientState.Left, client.Poll);
        return failure ?? notLeft;
    }

    // New players appear around the pole, where regions meet at x = 0 and at z = 0.
    private void RunToBorder()
    {
        var isAlongX = client.Statistics.InputsMade / InputsPerDirection % 2 == 0;
        var (axis, place) = isAlongX ? (Vector3.UnitX, client.Position.X) : (Vector3.UnitZ, client.Position.Z);
        var (yaw, pitch) = client.Heading(place < 0 ? axis : -axis);
        client.Update(new PlayerInput(Right: 0, Forward: 127, yaw, pitch, PlayerButtons.Run));
    }

    private async Task<string?> UntilAsync(string goal, Func<bool> isReached, Action frame)
    {
        var clock = Stopwatch.StartNew();
        while (!isReached())
        {
            if (client.State == ClientState.Failed || clock.Elapsed > StageMax)
                return $"The player did not {goal}. Its state is {client.State}. {client.Problem.Text}".TrimEnd();

            frame();
            await Task.Delay(Frame, cancellation);
        }

        return null;
    }
}
