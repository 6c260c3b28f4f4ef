using System.Diagnostics;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Entrance;

/// <summary>Password logins of clients that keep the gateway busy, for a second and for a second of its whole process's CPU time.</summary>
internal sealed record Logins(double PerSecond, double PerCoreSecond, double HashMilliseconds)
{
    private const int Clients = 8;

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(3);

    public static Figure[] Compare((Logins Old, Logins New)[] rounds) =>
    [
        new("logins a second and core, over the old build's", rounds.Average(r => r.New.PerCoreSecond / r.Old.PerCoreSecond), Min: 4),
        new("logins a second, over the old build's", rounds.Average(r => r.New.PerSecond / r.Old.PerSecond), Min: 4),
    ];

    public static async Task<Logins> MeasureAsync(RunningMesh mesh)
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
        return new(count / since.Elapsed.TotalSeconds, count / used.TotalSeconds, 1000 * (Hashing() - hashingBefore) / count);

        double Hashing() => mesh.Threads("gateway").Where(thread => thread.Name == "passwords").Sum(thread => thread.Seconds);

        async Task PostAsync(string path, Account account)
        {
            using var answer = await gateway.PostAsJsonAsync(path, account);
            answer.EnsureSuccessStatusCode();
        }
    }

    public override string ToString() => FormattableString.Invariant(
        $"{PerSecond:0.0} logins a second, {PerCoreSecond:0.0} for each core; {HashMilliseconds:0.0} ms for a hash");

    private sealed record Account(string Name, string Password);
}
