using System.Diagnostics;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>Password logins of clients that keep the gateway busy, for a second and for a second of its whole process's CPU time.</summary>
internal static class LoginFigures
{
    private const int Clients = 8;
    private const int Rounds = 3;

    /// <summary>Until the services have compiled their hot methods, they leave the hashing threads a fraction of the cores.</summary>
    private const int WarmUpRounds = 8;

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(3);

    public static async Task<int> RunAsync()
    {
        await using var mesh = await RunningMesh.StartAsync();
        for (var round = 0; round < WarmUpRounds; round++)
            await MeasureRoundAsync(mesh);
        for (var round = 0; round < Rounds; round++)
            Console.WriteLine(await MeasureRoundAsync(mesh));
        return 0;
    }

    private static async Task<string> MeasureRoundAsync(RunningMesh mesh)
    {
        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var accounts = Enumerable.Range(0, Clients).Select(_ => new Account($"p{Guid.NewGuid():n}"[..12], "a long password")).ToArray();
        await Task.WhenAll(accounts.Select(account => PostAsync("/v1/accounts", account)));

        var before = mesh.ProcessorTime("gateway");
        var hashingBefore = Hashing();
        var since = Stopwatch.StartNew();
        var count = 0;
        await Task.WhenAll(accounts.Select(async account =>
        {
            for (; since.Elapsed < Duration; Interlocked.Increment(ref count))
                await PostAsync("/v1/sessions", account);
        }));
        var used = mesh.ProcessorTime("gateway") - before;
        var (perSecond, hash) = (count / since.Elapsed.TotalSeconds, 1000 * (Hashing() - hashingBefore) / count);
        return FormattableString.Invariant(
            $"{perSecond:0.0} logins a second, {count / used.TotalSeconds:0.0} for each core; {hash:0.0} ms for a hash");

        double Hashing() => mesh.Threads("gateway").Where(thread => thread.Name == "passwords").Sum(thread => thread.Seconds);

        async Task PostAsync(string path, Account account)
        {
            using var answer = await gateway.PostAsJsonAsync(path, account);
            answer.EnsureSuccessStatusCode();
        }
    }

    private sealed record Account(string Name, string Password);
}
