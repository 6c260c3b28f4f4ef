using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>Real sockets and clocks.</summary>
public sealed class GossipPortTests : IAsyncLifetime
{
    private readonly int[] _ports = [FreePorts.Next(), FreePorts.Next(), FreePorts.Next()];
    private readonly List<IHost> _hosts = [];

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts)
        {
            await host.StopAsync();
            host.Dispose();
        }
    }

    [Fact]
    public async Task Programs_find_each_other_by_their_seeds_and_hear_a_goodbye()
    {
        var views = new List<GossipView>();
        for (var i = 0; i < _ports.Length; i++)
            views.Add(await StartAsync(i));

        await Wait.UntilAsync(() => views.TrueForAll(view => Alive(view) == 3), "all know all");

        await _hosts[2].StopAsync();

        await Wait.UntilAsync(
            () => views.Take(2).All(view => view.Members.Values.Any(opinion => opinion is { Member.Name: "game-server-2", State: GossipState.Left })),
            "the others know that it left");
    }

    [Fact]
    public async Task Who_lacks_the_secret_is_not_heard_and_garbage_stops_nobody()
    {
        var views = new[] { await StartAsync(0), await StartAsync(1), await StartAsync(2, secret: "another secret of a stranger") };
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        var random = new Random(1);
        var garbage = new byte[2_000];
        random.NextBytes(garbage);
        garbage[0] = 1; // the version, so that it is not refused at the first look

        await Wait.UntilAsync(
            () =>
            {
                for (var i = 0; i < 200; i++)
                    socket.SendTo(garbage.AsSpan(0, i % 10 == 0 ? 0 : random.Next(garbage.Length)), new IPEndPoint(IPAddress.Loopback, _ports[0]));
                return Alive(views[0]) == 2 && Alive(views[1]) == 2 && Alive(views[2]) == 1;
            },
            "the two with the same secret know each other, and the third knows itself");
    }

    [Fact]
    public async Task A_program_without_seeds_opens_no_port()
    {
        var view = await StartAsync(0, seeds: 0);
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);

        socket.Bind(new IPEndPoint(IPAddress.Loopback, _ports[0]));

        Assert.Empty(view.Members);
    }

    [Fact]
    public async Task A_port_that_is_taken_is_named()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, _ports[0]));

        var problem = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync(0));

        Assert.Contains($"127.0.0.1:{_ports[0]}", problem.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_host_that_is_disposed_of_without_a_stop_frees_its_port()
    {
        // The disposal races with the host's thread, so one round shows little.
        for (var round = 0; round < 30; round++)
        {
            var view = await StartAsync(0);
            await Wait.UntilAsync(() => Alive(view) == 1, "its thread runs");
            var host = _hosts.Single();
            _hosts.Clear();
            host.Dispose();
        }
    }

    private static int Alive(GossipView view) => view.Members.Values.Count(opinion => opinion.State == GossipState.Alive);

    private async Task<GossipView> StartAsync(int index, string secret = "a secret for tests only", int seeds = 2)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            Enumerable.Range(0, seeds).Select(i => KeyValuePair.Create($"Gossip:Seeds:{i}", (string?)$"127.0.0.1:{_ports[i]}"))
                .Append(new("Endpoints:Gossip", $"{_ports[index]}"))
                .Append(new("Mesh:Secret", secret)));
        builder.Services.AddMetrics();
        builder.AddMeshSecret();
        builder.AddGossip(_ => new GossipIdentity($"game-server-{index}", GossipKind.GameServer, Guid.NewGuid()));

        var host = builder.Build();
        _hosts.Add(host);
        await host.StartAsync();
        return host.Services.GetRequiredService<GossipView>();
    }
}
