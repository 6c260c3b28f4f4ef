using System.Net;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Consensus;

/// <summary>Coordinators' logs in this process, over real TCP and with files on disk. They are introduced to each other by calls.</summary>
internal sealed class RaftGroup(int size = 3, string host = "127.0.0.1") : IAsyncDisposable, IGenerations
{
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-raft-").FullName;
    public const string Secret = "the secret of one mesh";

    private readonly int[] _ports = [.. Enumerable.Range(0, size).Select(_ => FreePorts.Next())];
    private int[]? _portsBehindProxies;
    private SlowProxy[] _proxies = [];
    private ulong _next;

    public RaftLog?[] Logs { get; } = new RaftLog?[size];

    /// <summary>How many members those are told of that start from now on.</summary>
    public int Listed { get; set; } = RaftOptions.MembersMax;

    public int Voters { get; init; } = 3;

    public long EntriesPerSnapshot { get; set; } = 50_000;

    public TimeSpan ReplaceVoterAfter { get; init; } = TimeSpan.FromSeconds(30);

    public ILoggerFactory Loggers { get; init; } = NullLoggerFactory.Instance;

    /// <summary>How often a log was begun.</summary>
    public ulong Generations => _next;

    /// <summary>How many rounds of introductions each coordinator has begun.</summary>
    public int[] Introductions { get; } = new int[size];

    public int PortOf(int index) => _ports[index];

    public string FolderOf(int index) => Path.Combine(_folder, $"{index}");

    /// <summary>Delays Raft's traffic in each direction. Call it before the first start.</summary>
    public void DelayTraffic(TimeSpan delay)
    {
        _portsBehindProxies = [.. _ports.Select(_ => FreePorts.Next())];
        _proxies = [.. _ports.Zip(_portsBehindProxies, (port, target) => new SlowProxy(port, target, delay))];
    }

    /// <summary>Starts all, and waits until as many vote as are to.</summary>
    public async Task StartAllAsync()
    {
        await Task.WhenAll(Enumerable.Range(0, size).Select(StartAsync));
        await Wait.UntilAsync(async () => (await AgreedVotersAsync()).Length == Math.Min(Voters, size), "all voters vote");
    }

    public async Task StartAsync(int index)
    {
        var options = new RaftOptions
        {
            Self = $"{host}:{_ports[index]}",
            Members = [.. _ports.Take(Listed).Select(port => $"{host}:{port}")],
            Voters = Voters,
            ReplaceVoterAfter = ReplaceVoterAfter,
            DataFolder = FolderOf(index),
            EntriesPerSnapshot = EntriesPerSnapshot,
            ListenOn = _portsBehindProxies is { } ports ? new IPEndPoint(IPAddress.Loopback, ports[index]) : null,
        };
        var log = new RaftLog(
            Options.Create(options), Options.Create(new MeshSecretOptions { Secret = Secret }), new Neighbours(this, Listed), this,
            new Standby(false, TimeProvider.System), TimeProvider.System, new ApplicationLifetime(NullLogger<ApplicationLifetime>.Instance), Loggers);
        Logs[index] = log;
        await log.StartAsync(CancellationToken.None);
    }

    public async Task StopAsync(int index)
    {
        if (Logs[index] is not { } log)
            return;

        Logs[index] = null;
        await log.StopAsync(CancellationToken.None);
        await log.DisposeAsync();
    }

    /// <summary>Stops one, but its port goes on accepting connections. Needs <see cref="DelayTraffic"/>.</summary>
    public async Task<SlowProxy> HangAsync(int index)
    {
        _proxies[index].Hang();
        await StopAsync(index);
        return _proxies[index];
    }

    /// <summary>Stops one and takes its disk away.</summary>
    public async Task LoseAsync(int index)
    {
        await StopAsync(index);
        Directory.Delete(FolderOf(index), recursive: true);
    }

    public async Task<int> LeaderAsync()
    {
        await Wait.UntilAsync(() => Logs.Any(log => log?.Leading is not null), "a voter leads");
        var leader = Array.FindIndex(Logs, log => log?.Leading is not null);
        return leader >= 0 ? leader : await LeaderAsync();
    }

    /// <summary>Proposes to whoever leads until the entry is committed.</summary>
    public Task ProposeAsync(params MeshCommand[] commands) => Wait.UntilAsync(
        async () => await Logs[await LeaderAsync()]!.ProposeAsync(commands, CancellationToken.None), "a leader commits the entry");

    /// <summary>What a coordinator says of itself.</summary>
    public async Task<Card?> CardAsync(int index) => Logs[index] is { } log ? await log.CardAsync(CancellationToken.None) : null;

    /// <summary>Waits until exactly these vote.</summary>
    public Task UntilVotersAsync(params int[] voters) =>
        Wait.UntilAsync(async () => (await AgreedVotersAsync()).SequenceEqual(voters), $"{string.Join(", ", voters)} vote");

    /// <summary>The leader's list of voters; empty while a running voter still has another list.</summary>
    private async Task<int[]> AgreedVotersAsync()
    {
        if (await CardAsync(await LeaderAsync()) is not { Leads: true } leader)
            return [];

        var cards = (await Task.WhenAll(leader.Voters.Select(CardAsync))).OfType<Card>();
        return cards.All(card => card.Standing == Standing.Voting && card.Voters.SequenceEqual(leader.Voters)) ? [.. leader.Voters] : [];
    }

    public async ValueTask DisposeAsync()
    {
        for (var i = 0; i < size; i++)
            await StopAsync(i);
        foreach (var proxy in _proxies)
            await proxy.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    Task<ActiveMesh?> IGenerations.ReadAsync(CancellationToken cancellation) =>
        Task.FromResult<ActiveMesh?>(new(Guid.Empty, Interlocked.Read(ref _next)));

    Task<bool> IGenerations.TryBeginAsync(MeshGroup group, CancellationToken cancellation) =>
        Task.FromResult(Interlocked.CompareExchange(ref _next, group.Generation + 1, group.Generation) == group.Generation);

    private sealed class Neighbours(RaftGroup group, int listed) : ICoordinatorPeers
    {
        public async Task<IReadOnlyCollection<Answer>> IntroduceAsync(Card self, CancellationToken cancellation)
        {
            Interlocked.Increment(ref group.Introductions[self.Seat]);
            var asked = group.Logs.Take(listed).Where((log, seat) => log is not null && seat != self.Seat).Select(log => AskAsync(log!, self, cancellation));
            return [.. (await Task.WhenAll(asked)).OfType<Answer>()];
        }

        private static async Task<Answer?> AskAsync(RaftLog log, Card self, CancellationToken cancellation)
        {
            try
            {
                return await log.AnswerAsync(self, cancellation);
            }
            catch (Exception exception) when (exception is ObjectDisposedException or InvalidOperationException)
            {
                // It is being stopped, and would not answer over a network either.
                return null;
            }
        }
    }
}
