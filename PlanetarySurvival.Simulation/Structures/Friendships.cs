using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Structures;

/// <summary>
/// Whom players let use what they have built. The database is asked when somebody touches what another one has built, and again after half a minute: so an
/// owner need not be on this server, nor play at all.
/// </summary>
internal sealed class Friendships(ServerWorld world)
{
    /// <summary>Owners of whom it is known; when there are more, all are asked about anew.</summary>
    private const int OwnersMax = 1024;

    private const uint KeptTicks = 30 * ProtocolLimits.TickRate;

    private readonly Dictionary<PlayerId, Known> _known = [];

    /// <summary>Whether an owner has somebody as a friend; null while that is being asked.</summary>
    public bool? AreFriends(PlayerId owner, PlayerId other)
    {
        var isKnown = _known.TryGetValue(owner, out var known);
        if (!isKnown || world.Tick - known.AskedTick > KeptTicks)
        {
            if (_known.Count >= OwnersMax)
                _known.Clear();
            _known[owner] = known with { AskedTick = world.Tick };
            world.Output.Requests.Add(new LoadFriends(owner));
        }

        return known.Friends?.Contains(other);
    }

    /// <summary>The database answered, or did not.</summary>
    public void Loaded(FriendsLoad load)
    {
        if (load.Friends is not null)
            _known[load.Owner] = new Known(world.Tick, load.Friends);
        else if (_known.TryGetValue(load.Owner, out var known) && known.Friends is null)
            _known.Remove(load.Owner);
    }

    private readonly record struct Known(uint AskedTick, IReadOnlySet<PlayerId>? Friends);
}
