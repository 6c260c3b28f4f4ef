using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

/// <summary>A coordinator without Raft, over real gRPC: gives one region to whoever registers first, and does as the test says.</summary>
internal sealed class OneHandCoordinator : Wire.MeshCoordinator.MeshCoordinatorBase, IAsyncDisposable
{
    public static readonly RegionId Region = new(0, 0, 3, 0);
    private readonly Lock _lock = new();
    private readonly List<Wire.HeartbeatRequest> _heartbeats = [];
    private WebApplication? _app;
    private ByteString? _registered;
    private ulong _revision;
    private Wire.ServerAddresses? _addresses;

    public int Port { get; } = FreePorts.Next();

    public string Address => $"https://127.0.0.1:{Port}";

    public volatile bool Leads = true;

    /// <summary>Sent as the leader's address while this one does not lead.</summary>
    public string LeaderAddress { get; set; } = "";

    public Wire.MeshTotals Totals { get; } = new();

    public volatile bool Forgets;

    /// <summary>Attempts to open a heartbeat stream.</summary>
    public int Streams;

    public int StreamsEnded;

    /// <summary>Stands for the start of the program's shutdown.</summary>
    public CancellationTokenSource Stopping { get; } = new();

    /// <summary>Refuses registrations for good.</summary>
    public volatile bool Retires;

    /// <summary>How long each call waits before it is served.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>Tells servers what is new since a revision that they never had.</summary>
    public volatile bool Confuses;

    /// <summary>Takes the region over when the first one drains.</summary>
    public string? OtherServer { get; set; }

    /// <summary>After that the first one is its backup, until this is false; and there is a third server that could be.</summary>
    public volatile bool KeepsAsBackup;

    public List<Wire.ReleaseRequest> Releases { get; } = [];

    public int ReleasesRefused { get; private set; }

    public int Registrations { get; private set; }

    public int HeartbeatCount
    {
        get
        {
            lock (_lock)
                return _heartbeats.Count;
        }
    }

    public Wire.HeartbeatRequest LastHeartbeat
    {
        get
        {
            lock (_lock)
                return _heartbeats[^1];
        }
    }

    /// <param name="isOfEarlierRelease">It then has only a route of 2.0, which says that no other release calls it.</param>
    public static async Task<OneHandCoordinator> StartAsync(bool isOfEarlierRelease = false)
    {
        var coordinator = new OneHandCoordinator();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ListenLocalhost(coordinator.Port, listen =>
        {
            listen.Protocols = HttpProtocols.Http2;
            listen.UseHttps(new TlsHandshakeCallbackOptions
            {
                OnConnection = _ => ValueTask.FromResult(MeshCertificate.Of(TestServer.MeshSecret).ForServer()),
            });
        }));
        builder.Services.AddGrpc();
        builder.Services.AddSingleton(coordinator);
        coordinator._app = builder.Build();
        coordinator._app.Use(async (context, next) =>
        {
            await Task.Delay(coordinator.Delay);
            await next(context);
        });
        if (isOfEarlierRelease)
        {
            coordinator._app.MapGet("/other-releases", Results.NoContent);
        }
        else
        {
            coordinator._app.MapGrpcService<OneHandCoordinator>();
            coordinator._app.MapGet(OtherReleases.ListenPath, Results.NoContent);
        }

        await coordinator._app.StartAsync();
        return coordinator;
    }

    public override Task<Wire.RegisterReply> Register(Wire.RegisterRequest request, ServerCallContext context)
    {
        lock (_lock)
        {
            if (Retires)
                return Task.FromResult(new Wire.RegisterReply { Problem = "replaced", Retired = true, Leadership = Leadership() });

            if (Leads)
            {
                Registrations++;
                (_registered, _addresses) = (request.Incarnation, request.Addresses);
                Forgets = false;
            }

            return Task.FromResult(new Wire.RegisterReply { Ok = Leads, Leadership = Leadership() });
        }
    }

    public override Task<Wire.HeartbeatReply> Heartbeat(Wire.HeartbeatRequest request, ServerCallContext context)
    {
        lock (_lock)
        {
            var reply = new Wire.HeartbeatReply { Request = request.Request, Leadership = Leadership() };
            if (!Leads)
                return Task.FromResult(reply);

            _heartbeats.Add(request);
            if (Forgets || _registered != request.Incarnation)
            {
                reply.Unknown = true;
                return Task.FromResult(reply);
            }

            reply.Ok = true;
            reply.WorldTime = new() { Now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() };
            reply.GameSupport = request.GameSupport;
            _revision = !request.Draining || OtherServer is null ? 1ul : KeepsAsBackup ? 2ul : 3ul;
            if (request.MapRevision < _revision)
                reply.Map = Map(request);
            else if (Confuses)
                reply.Map = new Wire.MeshMap { Revision = _revision + 1, Since = request.MapRevision + 1, RegionsGone = { Region.Packed } };
            foreach (var held in request.Regions)
                reply.Leases.Add(new Wire.Lease { Region = held.Region, Epoch = held.Epoch, Answer = Wire.LeaseAnswer.Granted });
            return Task.FromResult(reply);
        }
    }

    public override async Task Heartbeats(
        IAsyncStreamReader<Wire.HeartbeatRequest> requestStream, IServerStreamWriter<Wire.HeartbeatReply> responseStream, ServerCallContext context)
    {
        Interlocked.Increment(ref Streams);
        await CallStream.ServeAsync(requestStream, responseStream, AnswerAsync, context, Stopping.Token);
        Interlocked.Increment(ref StreamsEnded);

        async Task<Wire.HeartbeatReply> AnswerAsync(Wire.HeartbeatRequest request, CancellationToken cancellation)
        {
            await Task.Delay(Delay, cancellation);
            return await Heartbeat(request, context);
        }
    }

    public override Task<Wire.GetMapReply> GetMap(Wire.GetMapRequest request, ServerCallContext context) =>
        Task.FromResult(new Wire.GetMapReply { Leadership = Leadership(), Totals = Leads ? Totals : null });

    public override Task<Wire.ReleaseReply> Release(Wire.ReleaseRequest request, ServerCallContext context)
    {
        lock (_lock)
        {
            if (Leads)
                Releases.Add(request);
            else
                ReleasesRefused++;
            return Task.FromResult(new Wire.ReleaseReply { Ok = Leads, Leadership = Leadership() });
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
            await _app.DisposeAsync();
    }

    private Wire.Leadership Leadership() => new() { Self = "one-hand", LeaderAddress = Leads ? Address : LeaderAddress };

    private Wire.MeshMap Map(Wire.HeartbeatRequest request)
    {
        var moved = _revision > 1;
        var other = ByteString.CopyFrom(new byte[15].Append((byte)1).ToArray());
        var map = new Wire.MeshMap
        {
            Revision = _revision,
            Servers = { Ready(request.Server, request.Incarnation) },
            Regions =
            {
                new Wire.RegionEntry
                {
                    Region = Region.Packed, Epoch = _revision, Owner = moved ? OtherServer : request.Server,
                    OwnerIncarnation = moved ? other : request.Incarnation, Open = true,
                },
            },
        };
        if (OtherServer is not null)
            map.Servers.Add(Ready(OtherServer, other));
        if (_revision == 2)
        {
            map.Servers.Add(Ready("game-server-8", ByteString.CopyFrom(Guid.NewGuid().ToByteArray())));
            (map.Regions[0].Backup, map.Regions[0].BackupIncarnation) = (request.Server, request.Incarnation);
        }

        return map;
    }

    private Wire.ServerEntry Ready(string name, ByteString incarnation) =>
        new() { Name = name, Incarnation = incarnation, State = Wire.ServerState.Ready, Addresses = _addresses };
}
