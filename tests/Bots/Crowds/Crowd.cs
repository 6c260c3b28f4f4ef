using System.Diagnostics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Bots.Pacing;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Bots.Crowds;

/// <summary>All bots, stepped by one thread at an absolute 90 Hz schedule.</summary>
public sealed class Crowd
{
    private static readonly TimeSpan GoodbyeMax = TimeSpan.FromSeconds(1.8);
    private static readonly TimeSpan ReturnMax = TimeSpan.FromSeconds(15);

    // The duration begins without those who do not come in although they have a session.
    private static readonly TimeSpan AllInMax = TimeSpan.FromMinutes(1);

    // Light bots first run to their orbits, 500 m in a crowd of 500.
    private static readonly TimeSpan InOrbitMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan CountEvery = TimeSpan.FromSeconds(1);

    // Thirty pictures a second: placing everyone for each costs more than the steps.
    private const int PictureEvery = 3;

    private readonly CrowdOptions _options;
    private readonly CrowdEntrance _entrance;
    private readonly CancellationToken _stop;
    private readonly List<Bot> _bots = [];
    private readonly TickPacer _pacer = new(ProtocolLimits.TickRate);
    private readonly CrowdScreen _screen = new();
    private readonly Crew _crew;
    private readonly CrowdCount _count;
    private readonly LightCrowd _light;

    private Crowd(CrowdOptions options, GatewayClient gateway, CancellationToken stop)
    {
        (_options, _stop) = (options, stop);
        _crew = new Crew(options.Network, _screen.Say);
        _light = new LightCrowd(options.Light, _screen.Say);
        _count = new CrowdCount(options.Count, _crew, _light);
        _entrance = new CrowdEntrance(options, _crew, _light, gateway, _screen.Say);
    }

    private volatile bool _allEntered;
    private TimeSpan? _allEnteredAt;
    private TimeSpan? _untilAllPlay;
    private int _steps;

    private TimeSpan Elapsed => Stopwatch.GetElapsedTime(_crew.BegunAt);

    /// <summary>
    /// Plays until the duration is over or a signal comes, says goodbye and writes the report. Returns the exit code: 0 if everyone was
    /// connected at the end.
    /// </summary>
    public static async Task<int> RunAsync(CrowdOptions options)
    {
        using var stop = new CancellationTokenSource();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var quit = PosixSignalRegistration.Create(PosixSignal.SIGQUIT, Stop); // Ctrl+Break, with which Aspire stops a program on Windows
        using var gateway = GatewayClient.CreateWithPlainHttp(options.Gateway);

        // On first use the JIT would block the thread that steps all bots, on a busy machine for longer than a session survives.
        WarmUp.Compile(typeof(Crowd).Assembly);
        await WarmUp.Done;
        var crowd = new Crowd(options, gateway, stop.Token);

        var end = new TaskCompletionSource<CrowdReport>(TaskCreationOptions.RunContinuationsAsynchronously);
        var loop = new Thread(() => crowd.Loop(end)) { Name = "bots", IsBackground = true };
        loop.Start();
        try
        {
            await crowd._entrance.RunAsync(stop.Token);
            crowd._screen.Say($"All {options.Count + options.Light} bots are logged in.");
            crowd._allEntered = true;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // Told to stop before everyone was in.
        }
        catch (GatewayException exception)
        {
            crowd._screen.Say(exception.Message);
            await stop.CancelAsync();
        }

        var report = await end.Task;
        if (options.Report is not null)
            report.Save(options.Report);
        return report.Players == options.Count && (report.Light?.Players ?? 0) == options.Light ? 0 : 1;

        void Stop(PosixSignalContext context)
        {
            context.Cancel = true;
            stop.Cancel();
        }
    }

    private void Loop(TaskCompletionSource<CrowdReport> end)
    {
        try
        {
            Play();
            FinishRelogs();
            var report = _count.Report(_bots, _pacer.Skipped, eachPlayer: true) with { SecondsUntilAllPlay = _untilAllPlay?.TotalSeconds };
            SayGoodbye();
            end.SetResult(report);
        }
        catch (Exception exception)
        {
            // Nobody else looks at this thread: its end is the program's.
            end.SetException(exception);
        }
    }

    private void Play()
    {
        TimeSpan? allInAt = null;
        var countAt = CountEvery;
        var playersMax = 0;
        while (!_stop.IsCancellationRequested && !(_options.Duration > TimeSpan.Zero && Elapsed - allInAt >= _options.Duration))
        {
            _pacer.Wait();
            while (_entrance.Ready.TryDequeue(out var bot))
                _bots.Add(bot);

            if (_allEntered)
                _allEnteredAt ??= Elapsed;
            Step(mayLogOut: true);
            if (_untilAllPlay is null && _bots.Count(bot => bot.InGame) == _options.Count && _light.AreInGame)
                _untilAllPlay = Elapsed - _allEnteredAt;
            if (Elapsed < countAt)
                continue;

            countAt = Elapsed + CountEvery;
            var report = _count.Report(_bots, _pacer.Skipped, eachPlayer: false);
            var players = report.Players + (report.Light?.Players ?? 0);
            if (playersMax == 0 && players > 0)
                _screen.Say("The first bot is playing.");
            if (players > playersMax && players == _options.Count + _options.Light)
                _screen.Say($"All {players} bots are playing.");
            playersMax = Math.Max(playersMax, players);
            var waited = Elapsed - _allEnteredAt;
            if ((report.Players == _options.Count || waited > AllInMax) && (_light.AreOnRoutes || waited > InOrbitMax))
                allInAt ??= BeginMeasuring();
            _crew.Meet(_bots);
            _screen.Show(report);
        }
    }

    // A bot that has just logged out would be reported as missing.
    private void FinishRelogs()
    {
        for (var until = Elapsed + ReturnMax; Elapsed < until && _bots.Exists(bot => bot.Relogging.IsUnderway); Step(mayLogOut: false))
            _pacer.Wait();
    }

    private TimeSpan BeginMeasuring()
    {
        _count.BeginMeasuring();
        return Elapsed;
    }

    private void Step(bool mayLogOut)
    {
        _steps++;
        _crew.Ground.Install();
        for (var i = 0; i < _bots.Count; i++)
        {
            var bot = _bots[i];
            bot.Step(mayLogOut);
            if (bot.TakeFailure() is { } failure)
                _screen.Say($"{bot.Client.Name} failed and is retrying: {failure}");
            if ((i + _steps) % PictureEvery == 0)
                bot.Draw(_steps + _pacer.Skipped);
        }

        _light.Step();
        for (var i = 0; i < _bots.Count; i++)
        {
            if ((i + _steps) % PictureEvery == 0)
                _light.CompareWith(_bots[i].Client);
        }
    }

    private void SayGoodbye()
    {
        while (_entrance.Ready.TryDequeue(out var late))
            _bots.Add(late);
        foreach (var bot in _bots)
            bot.Client.Leave();
        _light.Leave();

        var until = Elapsed + GoodbyeMax;
        while (Elapsed < until && (_bots.Exists(b => !b.IsGone) || !_light.AreGone))
        {
            _pacer.Wait();
            foreach (var bot in _bots)
                bot.Client.Poll();
            _light.Step();
        }

        _screen.Show(_count.Report(_bots, _pacer.Skipped, eachPlayer: false));
        _screen.Say($"{_bots.Count(b => b.IsGone)} of {_bots.Count} bots have left.");
        foreach (var bot in _bots)
            bot.Dispose();
        _light.Dispose();
    }
}
