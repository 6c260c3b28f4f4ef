using System.Collections.Concurrent;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>Calls to game servers, over one channel to each. Channels of servers that left the map are closed.</summary>
internal sealed class GameServerCalls : IDisposable
{
    private readonly ConcurrentDictionary<string, Peer> _peers = new();
    private readonly string _secret;
    private readonly MeshBoard _board;
    private readonly CallTimeouts _timeouts;

    public GameServerCalls(IOptions<MeshSecretOptions> secret, MeshBoard board, CallTimeouts timeouts)
    {
        _secret = secret.Value.Secret;
        _board = board;
        _timeouts = timeouts;
        _board.Changed += CloseUnused;
    }

    /// <summary>What the server knows of the player; null if it does not answer.</summary>
    public Task<LocateReply?> LocateAsync(MeshServer server, PlayerId player, bool readRecord, CancellationToken cancellation) =>
        AskAsync(server, (client, options) => client.LocateAsync(new LocateRequest { Player = player.Value, ReadRecord = readRecord }, options), cancellation);

    /// <summary>The same, and with <paramref name="since"/> a player that is not there gets a seat or a position in the server's login queue.</summary>
    public Task<LocateReply?> LocateAsync(MeshServer server, PlayerId player, DateTimeOffset? since, CancellationToken cancellation)
    {
        var request = new LocateRequest { Player = player.Value, WaitingSince = since?.ToUnixTimeMilliseconds() ?? 0 };
        return AskAsync(server, (client, options) => client.LocateAsync(request, options), cancellation);
    }

    /// <summary>Has the player put out of the world, wherever it is. False if no server knows it.</summary>
    public async Task<bool> KickAsync(PlayerId player, CancellationToken cancellation)
    {
        var replies = await Task.WhenAll(_board.Current.ServersInService.Select(server =>
            AskAsync(server, (client, options) => client.KickAsync(new KickRequest { Player = player.Value }, options), cancellation)));
        return replies.Any(reply => reply is { Found: true });
    }

    /// <summary>Has any server store a message for the game. Null if none answers; it may have been stored nevertheless.</summary>
    public async Task<PostReply?> PostAsync(PostRequest request, CancellationToken cancellation)
    {
        // During a rolling update, one build may know a message that the other does not.
        PostReply? refusal = null;
        var allAnswered = true;
        foreach (var server in _board.Current.ServersInService.Shuffle().Take(3))
        {
            var reply = await AskAsync(server, (client, options) => client.PostAsync(request, options), cancellation);
            if (reply is { Outcome: not PostOutcome.Invalid })
                return reply;

            refusal ??= reply;
            allAnswered &= reply is not null;
        }

        return allAnswered ? refusal : null;
    }

    /// <summary>How the server is and where its players are; null if it does not answer.</summary>
    public Task<LookReply?> LookAsync(MeshServer server, CancellationToken cancellation) =>
        AskAsync(server, peer => peer.Deadline.SendAsync(timeout => peer.Looks.SendAsync(new LookRequest(), timeout, cancellation)), cancellation);

    private Task<T?> AskAsync<T>(
        MeshServer server, Func<GameServer.GameServerClient, CallOptions, AsyncUnaryCall<T>> call, CancellationToken cancellation) where T : class =>
        AskAsync(server, peer => peer.Deadline.CallAsync(until => call(peer.Client, new(deadline: until, cancellationToken: cancellation))), cancellation);

    private async Task<T?> AskAsync<T>(MeshServer server, Func<Peer, Task<T>> ask, CancellationToken cancellation) where T : class
    {
        try
        {
            return await ask(_peers.GetOrAdd(server.Grpc, address => new Peer(MeshChannel.Create(address, _secret), _timeouts.ForGameServer())));
        }
        catch (RpcException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
        catch (ObjectDisposedException)
        {
            return null; // It left the map at this moment.
        }
    }

    public void Dispose()
    {
        _board.Changed -= CloseUnused;
        foreach (var peer in _peers.Values)
            peer.Channel.Dispose();
    }

    private void CloseUnused(MeshSnapshot mesh)
    {
        foreach (var address in _peers.Keys)
        {
            if (!mesh.Servers.Any(server => server.Grpc == address) && _peers.TryRemove(address, out var unused))
                unused.Channel.Dispose();
        }
    }

    private sealed record Peer(GrpcChannel Channel, GrowingDeadline Deadline)
    {
        public GameServer.GameServerClient Client { get; } = new(Channel);

        public CallStream<LookRequest, LookReply> Looks => field ??= new(Client.Looks, Client.LookAsync);
    }
}
