using System.Diagnostics;
using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Ops.Smoke;

/// <summary>Runs a new player into another region, and waits until all its inputs are durable.</summary>
internal sealed class BorderWalk(GameClient client, CancellationToken cancellation)
{
    private static readonly TimeSpan StageMax = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Frame = TimeSpan.FromSeconds(1.0 / 90);

    /// <summary>Returns what went wrong, or null.</summary>
    public static async Task<string?> RunAsync(
        PlayerLogin login, Func<Task<string?>> nameOfGame, Action<string> say, CancellationToken cancellation, GameDefinition? game = null)
    {
        using var client = new GameClient(login, new GameClientOptions { UseRelay = true, Game = game });
        var walk = new BorderWalk(client, cancellation);
        client.Connect();
        if (await walk.UntilAsync("enter the world", () => client.State == ClientState.Playing, client.Poll) is { } notEntered)
        {
            // The walk needs nothing of the game, so it is named only where that is required.
            return game is null && client.Problem.Reason == ProblemReason.UpdateNeeded && await nameOfGame() is { } name
                ? await RunAsync(login, nameOfGame, say, cancellation, new GameDefinition(new NamedGame(name)))
                : notEntered;
        }

        var first = client.Region;
        say($"Entered region {first} on {client.Server}.");
        var failure = await walk.CrossAsync(first) ??
            await walk.UntilAsync("have its inputs confirmed as durable", () => client.Statistics.InputsSafe == client.Statistics.InputsMade, client.Poll);
        if (failure is null)
            say($"Crossed the border into region {client.Region} on {client.Server}.");
        if (client.Statistics.SessionsLost > 0)
            failure ??= "The player lost its session on the way.";

        client.Leave();
        var notLeft = await walk.UntilAsync("leave", () => client.State == ClientState.Left, client.Poll);
        return failure ?? notLeft;
    }

    /// <summary>The directions along the ground that lead to the faces of a region, nearest first, with their distances in metres.</summary>
    internal static IEnumerable<(Vector3 Direction, float Metres)> WaysOut(RegionId region, WorldPosition place)
    {
        var up = Vector3.Normalize(place.RelativeTo(default));
        var fromCentre = place.RelativeTo(region.Centre);
        return from axis in (Vector3[])[Vector3.UnitX, -Vector3.UnitX, Vector3.UnitY, -Vector3.UnitY, Vector3.UnitZ, -Vector3.UnitZ]
               let level = axis - up * Vector3.Dot(axis, up)
               where level.Length() > 0.5f
               let metres = (region.EdgeMetres / 2f - Vector3.Dot(fromCentre, axis)) / level.Length()
               orderby metres
               select (level, metres);
    }

    // The direction does not change at the border, because a player is transferred only some metres beyond it.
    private async Task<string?> CrossAsync(RegionId region)
    {
        string? failure = null;
        foreach (var (direction, metres) in WaysOut(region, client.Position).Take(2).ToList())
        {
            failure = await UntilAsync("reach another region", () => client.Region != region, () => Run(direction), TimeSpan.FromSeconds(30 + metres / 3));
            if (failure is null)
                break;
        }

        return failure;
    }

    // A burst of the jetpack every few seconds clears pits and walls.
    private void Run(Vector3 direction)
    {
        var (yaw, pitch) = client.Heading(direction);
        var isFlying = client.Statistics.InputsMade % 450 >= 360;
        client.Update(new PlayerInput(Right: 0, Forward: 127, yaw, pitch, PlayerButtons.Run | (isFlying ? PlayerButtons.Jetpack : 0)));
    }

    private async Task<string?> UntilAsync(string goal, Func<bool> isReached, Action frame, TimeSpan? limit = null)
    {
        var clock = Stopwatch.StartNew();
        while (!isReached())
        {
            if (client.State == ClientState.Failed || clock.Elapsed > (limit ?? StageMax))
                return $"The player did not {goal}. Its state is {client.State}. {client.Problem.Text}".TrimEnd();

            frame();
            await Task.Delay(Frame, cancellation);
        }

        return null;
    }

    private sealed record NamedGame(string Name) : IGame
    {
        public void Define(GameBuilder game)
        {
            // A client ignores the components and entity types that it does not know.
        }
    }
}
