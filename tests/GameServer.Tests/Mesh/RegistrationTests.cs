using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

/// <summary>The exact number of registrations, in virtual time. On sockets it depends on the speed of the machine.</summary>
public sealed class RegistrationTests : IDisposable
{
    private readonly ServiceProvider _services = new ServiceCollection().AddLogging().AddMetrics().AddSingleton(TimeProvider.System)
        .AddSingleton<ServerMetrics>().AddSingleton<MeshInbox>().AddSingleton<RegionReleases>().AddSingleton<MeshClock>()
        .BuildServiceProvider();

    private readonly ServerNode _node;
    private long _now;
    private int _registrations;
    private bool _isKnown;

    public RegistrationTests()
    {
        var simulation = new Simulation.Simulation("a", Guid.NewGuid(), new Planet(7, 8000), new SimulationOptions(), new TerrainOptions());
        var options = new MeshOptions { Coordinators = { "https://127.0.0.1:1" } };
        _node = ActivatorUtilities.CreateInstance<ServerNode>(_services, new Wire.ServerAddresses(), options, simulation);
        _node.Join();
    }

    [Fact]
    public void A_server_registers_once_and_once_more_with_a_leader_that_does_not_know_it()
    {
        Run(TimeSpan.FromSeconds(1));
        Assert.Equal((1, true), (_registrations, _node.IsRegistered));

        _isKnown = false;
        Run(TimeSpan.FromSeconds(1));
        Assert.Equal((2, true), (_registrations, _node.IsRegistered));
    }

    [Fact]
    public void A_registration_without_a_timely_reply_is_repeated()
    {
        Run(ServerNode.Patience, replies: false);
        Run(TimeSpan.FromSeconds(1));

        Assert.Equal((2, true), (_registrations, _node.IsRegistered));
    }

    public void Dispose() => _services.Dispose();

    private void Run(TimeSpan time, bool replies = true)
    {
        for (var end = _now + (long)time.TotalMicroseconds; _now < end; _now += 10_000)
        {
            _node.Step(_now);
            while (_node.Requests.TryDequeue(out var request))
            {
                var call = Assert.IsType<CallCoordinator>(request);
                if (call.Request is Wire.RegisterRequest)
                    (_registrations, _isKnown) = (_registrations + 1, true);
                if (replies)
                {
                    _node.Answered(
                        call,
                        call.Request is Wire.HeartbeatRequest heartbeat
                            ? new Wire.HeartbeatReply { Ok = _isKnown, Unknown = !_isKnown, Request = heartbeat.Request }
                            : new Wire.RegisterReply { Ok = true },
                        _now);
                }
            }
        }
    }
}
