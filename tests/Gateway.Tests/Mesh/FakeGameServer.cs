using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Gateway.Tests.Mesh;

/// <summary>A gRPC server on the network that answers Locate with what a test says, and an HTTP API that tells its name.</summary>
internal sealed class FakeGameServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private FakeGameServer(string name)
    {
        Name = name;
        var builder = FakeHost.Create(Grpc, Http);
        builder.Services.AddSingleton(this);
        _app = builder.Build();
        _app.UseMeshSecret();
        _app.MapGrpcService<Service>();
        _app.MapGet("/health", () => "Healthy");
        _app.MapGet("/whoami", (HttpContext context) => $"{name} authorization={context.Request.Headers.Authorization}");
        _app.UseWebSockets();
        _app.MapGet("/echo", EchoAsync);
        _app.MapGet("/events", () => TypedResults.ServerSentEvents(EventsAsync()));
    }

    public string Name { get; }

    public Guid Incarnation { get; } = Guid.NewGuid();

    public int Grpc { get; } = FreePorts.Next();

    public int Http { get; } = FreePorts.Next();

    public int Game { get; } = FreePorts.Next();

    public Func<LocateRequest, LocateReply> Locate { get; set; } = _ => new LocateReply();

    public int LocateCalls;

    /// <summary>How it is and where its players are.</summary>
    public LookReply Look { get; set; } = new();

    /// <summary>Runs before each response to Look, so that a test can delay it.</summary>
    public Func<Task> BeforeLook { get; set; } = () => Task.CompletedTask;

    /// <summary>Whom the gateway had put out.</summary>
    public List<ulong> Kicked { get; } = [];

    /// <summary>What it says to that.</summary>
    public bool HasKicked { get; set; }

    public static async Task<FakeGameServer> StartAsync(string name)
    {
        var server = new FakeGameServer(name);
        await server._app.StartAsync();
        return server;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(new CancellationToken(canceled: true));
        await _app.DisposeAsync();
    }

    private static async Task EchoAsync(HttpContext context)
    {
        using var socket = await context.WebSockets.AcceptWebSocketAsync();
        var buffer = new byte[100];
        while (await socket.ReceiveAsync(buffer, default) is { MessageType: WebSocketMessageType.Text } word)
            await socket.SendAsync(buffer.AsMemory(0, word.Count), word.MessageType, word.EndOfMessage, default);
        await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
    }

    /// <summary>One event, and no end.</summary>
    private static async IAsyncEnumerable<string> EventsAsync([EnumeratorCancellation] CancellationToken cancellation = default)
    {
        yield return "first";
        await Task.Delay(Timeout.Infinite, cancellation);
    }

    private sealed class Service(FakeGameServer server) : GameServer.GameServerBase
    {
        public override Task<LocateReply> Locate(LocateRequest request, ServerCallContext context)
        {
            Interlocked.Increment(ref server.LocateCalls);
            return Task.FromResult(server.Locate(request));
        }

        public override async Task<LookReply> Look(LookRequest request, ServerCallContext context)
        {
            await server.BeforeLook();
            return server.Look;
        }

        public override Task<KickReply> Kick(KickRequest request, ServerCallContext context)
        {
            server.Kicked.Add(request.Player);
            return Task.FromResult(new KickReply { Found = server.HasKicked });
        }
    }
}
