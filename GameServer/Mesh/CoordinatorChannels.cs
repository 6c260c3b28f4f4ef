using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Options;
using PlanetarySurvival.ServiceDefaults;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>A channel to each coordinator. Safe for use by several threads.</summary>
internal sealed class CoordinatorChannels : IDisposable
{
    private readonly Coordinator[] _coordinators;

    public CoordinatorChannels(IOptions<MeshOptions> mesh, IOptions<MeshSecretOptions> secret) =>
        _coordinators = [.. mesh.Value.Coordinators.Select(address => new Coordinator(address, secret.Value.Secret))];

    public Coordinator this[int index] => _coordinators[index];

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var coordinator in _coordinators)
            coordinator.Dispose();
    }

    /// <summary>One coordinator.</summary>
    internal sealed class Coordinator(string address, string secret) : IDisposable
    {
        private readonly GrpcChannel _channel = MeshChannel.Create(address, secret);

        /// <summary>Its gRPC address.</summary>
        public string Address { get; } = address.TrimEnd('/');

        private Wire.MeshCoordinator.MeshCoordinatorClient Client => field ??= new(_channel);

        private CallStream<Wire.HeartbeatRequest, Wire.HeartbeatReply> Heartbeats =>
            field ??= new(Client.Heartbeats, Client.HeartbeatAsync);

        /// <exception cref="RpcException">There was no reply in time.</exception>
        public async Task<IMessage> CallAsync(IMessage request, CancellationToken cancellation)
        {
            var options = new CallOptions(deadline: DateTime.UtcNow + ServerNode.CallDeadline, cancellationToken: cancellation);
            return request switch
            {
                Wire.RegisterRequest register => await Client.RegisterAsync(register, options),
                Wire.ReleaseRequest release => await Client.ReleaseAsync(release, options),
                Wire.GetMapRequest map => await Client.GetMapAsync(map, options),
                _ => await Heartbeats.SendAsync((Wire.HeartbeatRequest)request, ServerNode.CallDeadline, cancellation),
            };
        }

        /// <inheritdoc/>
        public void Dispose() => _channel.Dispose();
    }
}
