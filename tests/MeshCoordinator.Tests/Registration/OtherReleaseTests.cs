using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Grpc.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using PlanetarySurvival.MeshCoordinator.Tests.Consensus;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>Real coordinators, and the calls that release 2.0 makes.</summary>
public sealed class OtherReleaseTests
{
    private static readonly Marshaller<byte[]> Bytes = new(bytes => bytes, bytes => bytes);
    private static readonly Method<byte[], byte[]> Register =
        new(MethodType.Unary, "planetary.mesh.v2.MeshCoordinator", "Register", Bytes, Bytes);

    [Fact]
    public void Both_protocols_have_the_generation_in_their_names() => Assert.All(
        [Wire.MeshReflection.Descriptor.Package, MeshCoordinator.Voting.Wire.CoordinatorsReflection.Descriptor.Package],
        package => Assert.Matches($@"^planetary\.\w+\.v{MeshRelease.Generation}$", package));

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_game_server_of_an_earlier_release_is_refused_and_holds_the_upgrade_up_until_it_has_stopped()
    {
        var world = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(world);
        await using var database = NpgsqlDataSource.Create(world);
        await database.ChangeRowsAsync("CREATE TABLE world_settings (format_version INT4 PRIMARY KEY)", [], default);
        await database.ChangeRowsAsync("INSERT INTO world_settings VALUES (3)", [], default);
        var check = new UpgradeCheck(database, [cluster.GrpcAddress(0)], CoordinatorCluster.Secret, NullLogger.Instance);
        using var channel = MeshChannel.Create(cluster.GrpcAddress(0), CoordinatorCluster.Secret);

        var conflicts = check.FindConflictsAsync(default);
        await Wait.UntilAsync(async () => await IsRefusedAsync() && conflicts.IsCompleted, "the check ends");

        Assert.Equal([MeshRelease.Refusal("The process at 127.0.0.1")], await conflicts);
        Assert.Contains(cluster.Lines, line => line.Contains(MeshRelease.Refusal("The process at 127.0.0.1"), StringComparison.Ordinal));
        Assert.Empty(await check.FindConflictsAsync(default));

        async Task<bool> IsRefusedAsync()
        {
            using var call = channel.CreateCallInvoker().AsyncUnaryCall(Register, host: null, default, []);
            var refusal = await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync);
            return MeshRelease.IsOther(refusal) && refusal.Status.Detail == MeshRelease.Refusal("The called process");
        }
    }

    [Fact]
    public async Task The_Raft_port_does_not_have_the_key_of_earlier_releases()
    {
        await using var group = new RaftGroup(size: 1) { Voters = 1 };
        await group.StartAllAsync();

        // Made before connecting: on a slow machine, the port could otherwise give up waiting for the handshake.
        var options = MeshCertificate.Of(RaftGroup.Secret).ForClient();
        using var earlier = new TcpClient();
        await earlier.ConnectAsync(IPAddress.Loopback, group.PortOf(0));
        await using var tls = new SslStream(earlier.GetStream());

        await Assert.ThrowsAsync<AuthenticationException>(() => tls.AuthenticateAsClientAsync(options));
    }
}
