using System.Net;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;
using DotNext.Net.Security;
using Microsoft.Extensions.Options;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>
/// The log by DotNext's Raft over TCP, with a write-ahead log on disk. Who votes is in the other part of this class; the port is opened only
/// when the others have said with which log this coordinator may come in.
/// </summary>
internal sealed partial class RaftLog : BackgroundService, IMeshLog, IAsyncDisposable
{
    // A proposal that no quorum has answered after this is given up; whoever asked asks the next leader.
    private static readonly TimeSpan ProposalTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BarrierTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ResignedMax = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan StandDownPause = TimeSpan.FromMilliseconds(20);

    private readonly RaftOptions _options;
    private readonly MeshCertificate _certificate;
    private readonly IHostApplicationLifetime _program;
    private readonly TimeProvider _time;
    private readonly ILoggerFactory _loggers;
    private readonly ILogger<RaftLog> _logger;
    private IPEndPoint[] _members = [];
    private MeshStateMachine? _machine;
    private DurableLog? _disk;
    private volatile RaftCluster? _cluster;
    private volatile LeadingTerm? _leading;
    private volatile Confirmation? _confirmed;

    public RaftLog(
        IOptions<RaftOptions> options, IOptions<MeshSecretOptions> secret, ICoordinatorPeers peers, IGenerations generations,
        Standby standby, TimeProvider time, IHostApplicationLifetime program, ILoggerFactory loggers)
    {
        _options = options.Value;

        // Raft's own protocol has no version, so each generation has another key. Coordinators of two never exchange votes or entries.
        _certificate = MeshCertificate.Of($"{secret.Value.Secret}\nRaft {MeshRelease.Generation}");
        _program = program;
        _time = time;
        _loggers = loggers;
        _logger = loggers.CreateLogger<RaftLog>();
        _peers = peers;
        _known = new Acquaintances(time);
        _folder = new MembershipFolder(_options.DataFolder);
        _entrance = new Entrance(
            _options.SelfIndex, _options.Members.Length, _options.VotersMax, _folder, peers, generations, standby, time, _logger);
    }

    public MeshState Applied => _machine?.Applied ?? MeshState.Empty;

    public MeshGroup Group => _membership.Group;

    public long EntriesApplied => _machine?.EntriesApplied ?? 0;

    public LeadingTerm? Leading => _leading is { IsOver: false } leading && !IsHalted ? leading : null;

    public ulong Term => (ulong)(_cluster?.Term ?? 0);

    // Raft tells its voters alone who leads.
    public int? LeaderIndex => _cluster?.Leader?.EndPoint is IPEndPoint leader && Array.IndexOf(_members, leader) is >= 0 and var index
        ? index
        : HeardLeader;

    public bool IsCaughtUp => !IsHalted && _disk is { } disk && disk.LastAppliedIndex >= disk.LastCommittedEntryIndex;

    public event Action? Changed;

    private bool IsHalted => _machine is { Halted.IsCompleted: true };

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (_cluster is { } cluster)
            await cluster.StopAsync(cancellationToken);
    }

    public async Task<bool> ProposeAsync(IReadOnlyCollection<MeshCommand> commands, CancellationToken cancellation) =>
        Leading is { } leading && await TryAppendAsync(commands, leading.Ended, cancellation);

    public async Task<LeadingTerm?> ReadBarrierAsync(CancellationToken cancellation)
    {
        if (Leading is not { } leading || !await TryConfirmAsync(leading.Ended, cancellation))
            return null;

        // A follower's barrier asks the leader and succeeds, too: only with the same leadership before and after was the quorum ours.
        return leading.IsOver ? null : leading;
    }

    // A standby still votes. Without that state, the coordinator with the shortest election time-out would win again.
    public async Task ResignAsync(CancellationToken cancellation)
    {
        if (_cluster is not { } cluster || !await cluster.EnableStandbyModeAsync(cancellation))
            return;

        var began = _time.GetTimestamp();
        while (cluster.Leader is not { IsRemote: true } && _time.GetElapsedTime(began) < ResignedMax)
            await Task.Delay(StandDownPause, _time, cancellation);
        await cluster.RevertToNormalModeAsync(cancellation);
    }

    /// <summary>Comes in, joins the voters and follows the elections. A log that cannot be read and an address that is taken end the program.</summary>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var running = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        try
        {
            if (_folder.Read().Life is var life && life != Guid.Empty)
                new UnreadableFile(_folder.FolderOf(life)).ThrowIfStillUnreadable();

            _members = await ResolveAsync(stoppingToken);
            await OpenAsync(await _entrance.EnterAsync(stoppingToken), stoppingToken);
            var timeouts = new RaftTimeouts(_cluster!, _options, IsMajorityRunning, SilenceOf, _time, _logger);
            await await Task.WhenAny(
                _machine!.Halted, timeouts.RunAsync(running.Token), FollowElectionsAsync(running.Token), KeepAcquaintedAsync(running.Token),
                FollowerLinks.KeepAsync(_cluster!, _time, running.Token), _disk!.WatchAsync(_time, running.Token));
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            _leading = null;
        }
        catch (Exception) when (IsHalted)
        {
            // The library wraps the state machine's exception; the reason itself is thrown below.
        }

        if (!IsHalted)
            return;

        // The host stops this service last, and until then the Raft port would go on voting.
        await running.CancelAsync();
        if (_cluster is { } cluster)
            await cluster.StopAsync(CancellationToken.None);
        throw await _machine!.Halted;
    }

    public async ValueTask DisposeAsync()
    {
        if (_cluster is { } cluster)
            await cluster.DisposeAsync();
        if (_disk is { } disk)
            await disk.DisposeAsync();
        if (_machine is { } machine)
            await machine.DisposeAsync();
        base.Dispose();
    }

    private async Task OpenAsync(Entry entry, CancellationToken cancellation)
    {
        var folder = _folder.FolderOf(entry.Membership.Life);
        RewriteLog(folder);
        _machine = new MeshStateMachine(
            new DirectoryInfo(Path.Combine(folder, "snapshots")), _options.EntriesPerSnapshot, () => Changed?.Invoke(),
            _loggers.CreateLogger<MeshStateMachine>());
        await _machine.RestoreAsync(cancellation);
        _disk = new DurableLog(
            new WriteAheadLog.Options
            {
                Location = Path.Combine(folder, "log"),
                ChunkSize = 1 << 20,
                HashAlgorithm = WriteAheadLog.IntegrityHashAlgorithm.Crc32,
            },
            _machine);

        _voters = new VoterFile(Path.Combine(folder, "voters"), _members);
        _membership = entry.Membership;
        _beat = entry.Beat;

        // A standby knows the voters as well, though it is none of them: it may be asked for its vote before it hears that it has one.
        if (entry.Beat == 0)
            await _voters.BeginAsync(entry.Membership.Voters, cancellation);
        await LogVotersAsync(cancellation);
        if (entry.Founds)
            Invite(entry.Membership.Voters.Remove(_options.SelfIndex));

        // The library has created its files by now, but does not flush their names.
        foreach (var created in Directory.GetDirectories(folder, "*", SearchOption.AllDirectories).Append(folder))
            DurableFolder.Flush(created);

        var cluster = new RaftCluster(Configure()) { AuditTrail = _disk };
        try
        {
            await cluster.StartAsync(cancellation);
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }

        _cluster = cluster;
        Log.Listens(_logger, _options.Self, entry.Membership.Group.Generation, _machine.Applied.Revision);
    }

    /// <summary>A failed flush ends the process, but the kernel may keep showing the unwritten data to the next one. That must not vote with it.</summary>
    private static void RewriteLog(string folder)
    {
        var log = Path.Combine(folder, "log");
        foreach (var file in Directory.Exists(log) ? Directory.GetFiles(log, "*", SearchOption.AllDirectories) : [])
            DurableFile.Write(file, File.ReadAllBytes(file), draft: Path.Combine(folder, "log.new"));
    }

    /// <summary>Sets <see cref="Leading"/> when an entry of the own term is applied and a majority can vote, and clears it at its end.</summary>
    private async Task FollowElectionsAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var ended = await _cluster!.WaitForLeadershipAsync(stoppingToken);
            var term = Term;
            if (ended.IsCancellationRequested || !await IsBegunAsync(ended, stoppingToken))
            {
                await Task.Delay(StandDownPause, stoppingToken);
                continue;
            }

            Log.Leads(_logger, term, Applied.Revision);
            _leading = new LeadingTerm(term, ended);
            Changed?.Invoke();

            var over = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using (ended.Register(() => over.TrySetResult()))
                await over.Task.WaitAsync(stoppingToken);

            _leading = null;
            Log.StandsDown(_logger, term);
            Changed?.Invoke();
        }
    }

    private async Task<bool> TryAppendAsync(IReadOnlyCollection<MeshCommand> commands, CancellationToken ended, CancellationToken cancellation)
    {
        var entry = MeshLogEntry.WriteChecked(commands, Applied);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, ended);
        limit.CancelAfter(ProposalTimeout);
        try
        {
            await _cluster!.ReplicateAsync(entry, context: null, limit.Token);
            return true;
        }
        catch (Exception exception) when (IsLossOfQuorum(exception, cancellation))
        {
            return false;
        }
    }

    private async Task<bool> TryConfirmAsync(CancellationToken ended, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, ended);
        limit.CancelAfter(BarrierTimeout);
        try
        {
            var began = _known.Now;
            await _cluster!.ApplyReadBarrierAsync(ReadBarrierType.Strong, limit.Token);
            _confirmed = new Confirmation(began, ended);
            return true;
        }
        catch (Exception exception) when (IsLossOfQuorum(exception, cancellation))
        {
            return false;
        }
    }

    private async Task<IPEndPoint[]> ResolveAsync(CancellationToken cancellationToken)
    {
        var members = new IPEndPoint[_options.Members.Length];

        for (var i = 0; i < members.Length; i++)
        {
            var name = _options.Members[i];
            var isSaid = false;

            members[i] = await MemberAddress.TryParse(name)!.ResolveAsync(
                problem =>
                {
                    if (!isSaid)
                        Log.NotResolved(_logger, name, problem);
                    isSaid = true;
                },
                cancellationToken);
        }

        return members;
    }

    private RaftCluster.TcpConfiguration Configure() => new(_options.ListenOn ?? Listening())
    {
        PublicEndPoint = _members[_options.SelfIndex],
        LowerElectionTimeout = _options.OwnElectionTimeout.Min,
        UpperElectionTimeout = _options.OwnElectionTimeout.Max,

        // 66 ms at 200 ms, whoever leads: three heartbeats fit into the shortest election time-out.
        HeartbeatThreshold = 0.33 * _options.ElectionTimeoutMillisecondsMin / _options.OwnElectionTimeout.Min,

        // RaftTimeouts shortens the limit of outgoing requests, which includes connecting.
        RequestTimeout = RaftTimeouts.RequestMax,
        ConnectTimeout = RaftTimeouts.RequestMax,
        GracefulShutdownTimeout = TimeSpan.FromSeconds(1),
        ServerBacklog = 64,
        SslOptions = new SslOptions { ServerOptions = _certificate.ForServer(), ClientOptions = _certificate.ForClient() },
        ColdStart = false,
        ConfigurationStorage = _voters!,
        LoggerFactory = new RaftLoggers(_loggers),
    };

    /// <summary>A name's address may belong to something that stands before this machine.</summary>
    private IPEndPoint Listening() => MemberAddress.TryParse(_options.Self) is { IsName: true, Port: var port }
        ? new IPEndPoint(IPAddress.Any, port)
        : _members[_options.SelfIndex];

    private bool IsLossOfQuorum(Exception exception, CancellationToken cancellation)
    {
        switch (exception)
        {
            case OperationCanceledException:
                return !cancellation.IsCancellationRequested;
            case NotLeaderException or QuorumUnreachableException:
                return true;
            case InvalidOperationException:
                // The cluster is being stopped, or has given up after its disk failed; then its tasks end the program.
                Log.Unsure(_logger, exception);
                return true;
            default:
                return false;
        }
    }

    /// <summary>When the last successful read barrier began, and the leadership that it confirmed.</summary>
    private sealed record Confirmation(TimeSpan BeganAt, CancellationToken Ended);

    private static partial class Log
    {
        [LoggerMessage(3080, LogLevel.Warning, "Waiting for the address of Raft member {Member} to resolve: {Problem}.")]
        public static partial void NotResolved(ILogger logger, string member, string problem);

        [LoggerMessage(3081, LogLevel.Information,
            "Listening for Raft as {Self} in generation {Generation}; restored up to revision {Revision} from disk so far.")]
        public static partial void Listens(ILogger logger, string self, ulong generation, ulong revision);

        [LoggerMessage(3082, LogLevel.Information, "Became the Raft leader in term {Term} at revision {Revision}.")]
        public static partial void Leads(ILogger logger, ulong term, ulong revision);

        [LoggerMessage(3083, LogLevel.Warning, "A Raft proposal or read barrier failed.")]
        public static partial void Unsure(ILogger logger, Exception exception);

        [LoggerMessage(3084, LogLevel.Information, "Lost the Raft leadership of term {Term}.")]
        public static partial void StandsDown(ILogger logger, ulong term);

        [LoggerMessage(3085, LogLevel.Information, "Added {Member} to the Raft voters.")]
        public static partial void GivesVote(ILogger logger, string member);

        [LoggerMessage(3086, LogLevel.Warning, "Removed {Member} from the Raft voters: it lost its log or is unreachable.")]
        public static partial void TakesVote(ILogger logger, string member);

        [LoggerMessage(3087, LogLevel.Warning, "The Raft membership change for {Member} failed and will be retried: {Problem}")]
        public static partial void VoteUnchanged(ILogger logger, string member, string problem);

        [LoggerMessage(3088, LogLevel.Critical,
            "The other coordinators continued without this one in generation {Generation}. It exits, and rejoins at its next start.")]
        public static partial void LeftBehind(ILogger logger, ulong generation);

        [LoggerMessage(3089, LogLevel.Information, "This coordinator counts the votes of {Members}.")]
        public static partial void CountsVotes(ILogger logger, string members);
    }
}
