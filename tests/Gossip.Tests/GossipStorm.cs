using PlanetarySurvival.Gossip.Membership;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>Whatever can happen to a mesh, at random from a seed: kills, restarts, goodbyes, halts, overload, loss, partitions. Then calm.</summary>
internal sealed class GossipStorm(int seed)
{
    private static readonly GossipRules Rules = new();

    private readonly Random _random = new(seed);
    private readonly GossipWorld _world = new(seed, size: 2 + seed * 7 % 24);

    /// <summary>Null, or what went wrong and in which storm.</summary>
    public string? Run(int stormSeconds, int calmSeconds)
    {
        for (var second = 0; second < stormSeconds; second++)
        {
            Strike();
            _world.Run(TimeSpan.FromSeconds(1));
        }

        _world.Loss = 0;
        _world.IsCut = (_, _) => false;
        foreach (var machine in _world.Machines)
            machine.IsLoaded = false;

        // Without any seed newcomers cannot find each other.
        if (_world.Machines[0].Node is null)
            _world.Start(_world.Machines[0]);

        for (var second = 0; second < calmSeconds && _world.Disagreement() is not null; second++)
            _world.Run(TimeSpan.FromSeconds(1));

        return (_world.Disagreement() ?? HastyDeath() ?? TooLong()) is { } problem ? $"seed {seed}, {_world.Machines.Count} members: {problem}" : null;
    }

    private void Strike()
    {
        var machine = _world.Machines[_random.Next(_world.Machines.Count)];
        switch (_random.Next(12))
        {
            case 0 when machine.Node is not null:
                _world.Kill(machine);
                break;
            case 1 when machine.Node is not null && machine.AsleepUntil <= _world.Now:
                _world.Leave(machine);
                break;
            case 2 or 3 or 4:
                // Also where one runs: it dies and another begins before anybody has noticed.
                _world.Start(machine);
                break;
            case 5 or 6:
                _world.Pause(machine, TimeSpan.FromMilliseconds(_random.Next(50, 12_000)));
                break;
            case 7:
                machine.IsLoaded = !machine.IsLoaded;
                break;
            case 8:
                _world.Loss = _random.NextDouble() * 0.4;
                break;
            case 9:
                var (share, isOneWay) = (_random.Next(_world.Machines.Count), _random.Next(2) == 0);
                _world.IsCut = (from, to) => isOneWay ? from.Index < share && to.Index >= share : from.Index < share != to.Index < share;
                break;
            case 10:
                _world.IsCut = (_, _) => false;
                break;
        }
    }

    // Whatever happens, there is time to object between the first suspicion of a life and its end.
    private string? HastyDeath()
    {
        foreach (var life in _world.Sightings.GroupBy(sighting => (sighting.Incarnation, sighting.Objections)))
        {
            var suspected = life.FirstOrDefault(sighting => sighting.State == GossipState.Suspect);
            var dead = life.FirstOrDefault(sighting => sighting.State == GossipState.Dead);
            if (dead is not null && (suspected is null || dead.At - suspected.At < Rules.SuspicionTime(members: 2, accusers: 1)))
                return $"{dead.By.Index} calls {dead.About.Index} dead at {dead.At}, suspected at {suspected?.At}";
        }

        return null;
    }

    private string? TooLong() => _world.MessageBytesMax > GossipLimits.MessageBytesMax ? $"a message has {_world.MessageBytesMax} bytes" : null;
}
