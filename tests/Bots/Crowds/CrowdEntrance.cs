using System.Collections.Concurrent;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>
/// Gives every bot an account and a session, two at a time: the gateway spends much on each password, and the crowd must not be what makes
/// the mesh slow. Waits for a gateway that is not there yet.
/// </summary>
internal sealed class CrowdEntrance(CrowdOptions options, Crew crew, LightCrowd light, GatewayClient gateway, Action<string> say)
{
    private const int AtOnce = 2;
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(5);

    private readonly IReadOnlyList<Behaviour> _behaviours = options.Behaviours.Deal(options.Count);
    private int _waiting;

    /// <summary>Those who may come in, for the thread that steps them.</summary>
    public ConcurrentQueue<Bot> Ready { get; } = new();

    /// <summary>Ends when all are in the queue. What waiting cannot mend is thrown as <see cref="GatewayException"/>.</summary>
    public async Task RunAsync(CancellationToken cancellation)
    {
        var held = new ConcurrentQueue<(int Number, PlayerLogin Login)>();
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation };
        await Parallel.ForAsync(1, options.Count + options.Light + 1, parallel, async (number, token) =>
        {
            var login = await LogInAsync(number, token);
            if (options.Together)
                held.Enqueue((number, login));
            else
                Enter(number, login);
        });

        foreach (var (number, login) in held)
            Enter(number, login);
    }

    private async Task<PlayerLogin> LogInAsync(int number, CancellationToken cancellation)
    {
        var name = $"{options.Prefix}-{number}";
        var password = CrowdOptions.PasswordOf(name);
        var login = new PlayerLogin(gateway, name, password);

        await PatientlyAsync(() => gateway.CreateAccountAsync(name, password, cancellation), cancellation);
        await PatientlyAsync(
            async () =>
            {
                await login.LogInAsync(cancellation);
                return true;
            },
            cancellation);
        return login;
    }

    private void Enter(int number, PlayerLogin login)
    {
        // The transport changes half as often as the relay does, so that all four combinations occur.
        var seed = HashCode(options.Seed, number);
        var transport = IsAmong(number / 2 + 1, options.LiteNetLibPercent) ? GameTransport.LiteNetLib : GameTransport.Native;
        var client = crew.ClientOptions(seed, IsAmong(number, options.RelayPercent), transport);
        if (number <= options.Count)
            Ready.Enqueue(new Bot(login, _behaviours[number - 1], seed, crew, client, options.RelogEvery));
        else
            light.Ready.Enqueue(new LightBot(login, client, RouteOf(number - options.Count - 1, seed), seed) { Game = options.Game });
    }

    private IRoute RouteOf(int index, int seed) => options.GatherMetres is { } metres ? new Stroll(metres, seed)
        : options.Sprint ? Orbit.Sprint(index)
        : new Orbit(index, options.Light);

    // Spread evenly over the numbers, and so over those of one behaviour.
    private static bool IsAmong(int number, int percent) => number * percent / 100 > (number - 1) * percent / 100;

    private async Task PatientlyAsync(Func<Task<bool>> request, CancellationToken cancellation)
    {
        for (var pause = PauseMin; ; pause = pause * 2 < PauseMax ? pause * 2 : PauseMax)
        {
            TimeSpan? asked;
            try
            {
                await request();
                if (Interlocked.Exchange(ref _waiting, 0) == 1)
                    say("The gateway is reachable.");
                return;
            }
            catch (GatewayException exception) when (exception.Transient)
            {
                if (Interlocked.Exchange(ref _waiting, 1) == 0)
                    say($"{exception.Message} Waiting for the gateway.");
                asked = exception.RetryAfter;
            }

            await Task.Delay(asked ?? pause, cancellation);
        }
    }

    // The same on every machine and in every run, unlike System.HashCode.
    private static int HashCode(int seed, int number) => unchecked((seed * 486_187_739) + (number * 16_777_619));
}
