using System.Diagnostics.Metrics;

namespace PlanetarySurvival.Gossip;

/// <summary>What is measured of the gossip.</summary>
internal sealed class GossipMetrics
{
    private readonly Counter<long> _sent;
    private readonly Counter<long> _received;
    private readonly Counter<long> _refused;

    public GossipMetrics(IMeterFactory meters, GossipView view)
    {
        var meter = meters.Create("PlanetarySurvival.Gossip");
        meter.CreateObservableGauge(
            "gossip_members_alive", () => Count(view, GossipState.Alive), description: "Gossip members that are alive, including this process.");
        meter.CreateObservableGauge(
            "gossip_members_missed", () => Count(view, GossipState.Suspect) + Count(view, GossipState.Dead),
            description: "Gossip members that are suspect or dead and did not leave gracefully.");
        meter.CreateObservableGauge(
            "gossip_health", () => Health, description: "Local health score, 0 (healthy) to 8. A higher score lengthens this process's probe timeouts.");
        _sent = meter.CreateCounter<long>("gossip_datagrams_sent_total", description: "Gossip datagrams sent.");
        _received = meter.CreateCounter<long>("gossip_datagrams_received_total", description: "Authenticated gossip datagrams received.");
        _refused = meter.CreateCounter<long>(
            "gossip_datagrams_refused_total", description: "Gossip datagrams rejected as unauthenticated, corrupt or replayed.");
    }

    /// <summary>See GossipNode.Health.</summary>
    public int Health { get; set; }

    public void Sent() => _sent.Add(1);

    public void Received(bool isGenuine) => (isGenuine ? _received : _refused).Add(1);

    private static int Count(GossipView view, GossipState state) => view.Members.Values.Count(opinion => opinion.State == state);
}
