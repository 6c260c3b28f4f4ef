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
        meter.CreateObservableGauge("gossip_members_alive", () => Count(view, GossipState.Alive), description: "Members that answer, this process included.");
        meter.CreateObservableGauge(
            "gossip_members_missed", () => Count(view, GossipState.Suspect) + Count(view, GossipState.Dead),
            description: "Members that do not answer and have not said goodbye.");
        meter.CreateObservableGauge(
            "gossip_health", () => Health, description: "0 is well; up to 8 this process takes itself for slow and gives the others more time.");
        _sent = meter.CreateCounter<long>("gossip_datagrams_sent_total", description: "Datagrams sent.");
        _received = meter.CreateCounter<long>("gossip_datagrams_received_total", description: "Genuine datagrams received.");
        _refused = meter.CreateCounter<long>(
            "gossip_datagrams_refused_total", description: "Datagrams that were not sealed with the mesh's key, damaged, or repeated.");
    }

    /// <summary>See GossipNode.Health.</summary>
    public int Health { get; set; }

    public void Sent() => _sent.Add(1);

    public void Received(bool isGenuine) => (isGenuine ? _received : _refused).Add(1);

    private static int Count(GossipView view, GossipState state) => view.Members.Values.Count(opinion => opinion.State == state);
}
