namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Sends a line to the servers that have a listener, or may get one: the owners and replicas of the regions within earshot.</summary>
internal sealed class ChatForwarding(TickContext context)
{
    /// <summary>A listener can be outside its region, or enter another one while the line is on its way.</summary>
    private const double RangeMetres = ProtocolLimits.EarshotMetres + 20;

    private readonly HashSet<string> _sentTo = new(StringComparer.Ordinal);

    public void Send(in SpokenLine line, RegionId region)
    {
        _sentTo.Clear();
        var own = context.Map.Region(region);
        SendTo(own?.Owner, line);
        SendTo(own?.Replica, line);
        foreach (var view in context.Map.Touching(region))
        {
            if (view.Region.DistanceMetres(line.Place) > RangeMetres)
                continue;

            SendTo(view.Owner, line);
            SendTo(view.Replica, line);
        }
    }

    private void SendTo(string? peer, in SpokenLine line)
    {
        if (peer is not null && context.Peers.ContainsKey(peer) && _sentTo.Add(peer))
            context.Output.Send(peer, new ForwardedLine(line.Place, line.Message), Deadline.None);
    }
}
