using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Entrance;

/// <summary>The players' way into a mesh, beside that of another build. Both meshes run, and take turns under load.</summary>
internal static class EntranceFigures
{
    private const int Rounds = 2;

    public static async Task<int> RunAsync(string checkout)
    {
        if (!Checkout.HasBuilt(checkout, Checkout.Services))
            return 1;

        await using var old = await Checkout.StartAsync(checkout, servers: 3);
        await using var current = await RunningMesh.StartAsync();
        return Figure.Print(
        [
            .. Relayed.Compare(await TakeTurnsAsync(old, current, Relayed.MeasureAsync)),
            .. Logins.Compare(await TakeTurnsAsync(old, current, Logins.MeasureAsync)),
        ]);
    }

    private static async Task<(T Old, T New)[]> TakeTurnsAsync<T>(RunningMesh old, RunningMesh current, Func<RunningMesh, Task<T>> measure)
    {
        var rounds = new (T Old, T New)[Rounds];
        for (var i = 0; i < Rounds; i++)
        {
            rounds[i] = (await measure(old), await measure(current));
            Console.WriteLine($"old: {rounds[i].Old}\nnew: {rounds[i].New}");
        }

        return rounds;
    }
}
