using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

[Trait("Tier", "2")]
public sealed class RelayProbeTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_silent_client_is_blamed_on_its_relay_only_while_that_does_not_answer(bool usesLiteNet)
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var relay = new FakeRelay(usesLiteNet ? server.LiteNetLibPort : server.GamePort) { AnswersProbes = false };
        using IDisposable client = usesLiteNet ? LiteNetClient.Standby(relay.Port) : UdpClient.Standby(relay.Port);
        var connections = server.Get<ClientConnections>();
        await Wait.UntilAsync(() => connections.Count == 1, "the connection");
        var connection = connections.All.Single();

        relay.DropsClient = true;
        await Wait.UntilAsync(IsRelayBlamed, "two probes without an answer");

        relay.AnswersProbes = true;
        await Wait.UntilAsync(() => !IsRelayBlamed(), "an answer");

        bool IsRelayBlamed()
        {
            connections.Send(connection.Id, [(byte)MessageKind.Snapshot], Delivery.Unreliable);
            connections.Flush();
            return connection.Probe.IsRelaySilent;
        }
    }
}
