using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Sends a line to the servers that have a listener, or may get one: the owners and replicas of the regions within earshot.</summary>
internal sealed class ChatForwarding(ServerWorld world)
{
    /// <summary>A listener can be outside its region, or enter another one while the line is on its way.</summary>
    private const double RangeMetres = ProtocolLimits.EarshotMetres + 20;

    private readonly HashSet<string> _sentTo = new(StringComparer.Ordinal);

    public void Send(in SpokenLine line, RegionId region)
    {
        _sentTo.Clear();
        var own = world.Map.Region(region);
        SendTo(own?.Owner, line);
        SendTo(own?.Backup, line);
        foreach (var view in world.Map.Touching(region))
        {
            if (view.Region.DistanceMetres(line.Place) > RangeMetres)
                continue;

            SendTo(view.Owner, line);
            SendTo(view.Backup, line);
        }
    }

    private void SendTo(string? peer, in SpokenLine line)
    {
        if (peer is not null && world.Peers.ContainsKey(peer) && _sentTo.Add(peer))
            world.Output.Send(peer, new ForwardedLine(line.Place, line.Message), Deadline.None);
    }
}
