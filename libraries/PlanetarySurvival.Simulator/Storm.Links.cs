using PlanetarySurvival.Client.Links;

namespace PlanetarySurvival.Simulator;

// Faults of the players' own links.
internal sealed partial class Storm
{
    /// <summary>A player's link has one of the profiles for a while, with a change of route every second or two.</summary>
    public void ChangeLink()
    {
        var player = AnyPlayer();
        var (name, profile) = NetworkConditions.ByName.ElementAt(_time.Pick(NetworkConditions.ByName.Count));
        var routes = new PathChanges(TimeSpan.FromSeconds(_time.Between(1.0, 2.0)), TimeSpan.FromMilliseconds(_time.Pick(3) * 50), false);
        _time.Tell($"{player.Name} is on the link {name}");
        player.Link.Conditions = profile with { PathChange = routes };
        _time.After(Lasting(Second, 8 * Second), () => player.Link.Conditions = PlayerLink.Usual);
    }

    public void StallLink()
    {
        var (player, isUp, length) = (AnyPlayer(), _time.Chance(0.5), Lasting(100 * Millisecond, 2 * Second));
        _time.Tell($"the {(isUp ? "uplink" : "downlink")} of {player.Name} stalls for {length / 1000} ms");
        player.Link.Stall(isUp, length);
    }

    // In one storm of three, most players are on such a link from the start.
    private void ChangeLinks()
    {
        for (var left = _time.Pick(3) == 0 ? 2 * _mesh.Players.Count : 0; left > 0; left--)
            ChangeLink();
    }
}
