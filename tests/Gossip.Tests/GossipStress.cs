using PlanetarySurvival.Gossip.Membership;

namespace PlanetarySurvival.Gossip.Tests;

/// <summary>
/// A mesh on overloaded machines and a bad network: a fifth of the processes runs in fits and starts (up to two seconds apart), all halt for a moment
/// now and then, datagrams are lost, and every half a minute a process is killed and another begins in its place.
/// </summary>
internal sealed class GossipStress
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(500);

    private readonly Random _random;
    private readonly GossipWorld _world;
    private readonly List<Death> _deaths = [];

    public GossipStress(int seed, int size, double loss, double loaded, GossipRules? rules = null)
    {
        _random = new Random(seed);
        _world = new GossipWorld(seed, size, rules) { Loss = loss };
        _world.Run(TimeSpan.FromSeconds(15));
        _world.Sightings.Clear();
        Loaded = loaded;
    }

    private double Loaded { get; }

    /// <summary>Every kill: when somebody suspected it, when somebody called it dead, and when all did, counted from the kill.</summary>
    public IReadOnlyList<Death> Deaths => _deaths;

    /// <summary>Running processes that somebody suspected; each once a life.</summary>
    public int FalseSuspicions { get; private set; }

    /// <summary>Running processes that somebody called dead; each once a life.</summary>
    public int FalseDeaths { get; private set; }

    public GossipWorld World => _world;

    public void Run(TimeSpan time)
    {
        var end = _world.Now + time;
        while (_world.Now < end)
        {
            foreach (var machine in _world.Machines)
                machine.IsLoaded = _random.NextDouble() < Loaded;

            var victim = _world.Machines[_random.Next(_world.Machines.Count)];
            var incarnation = victim.Incarnation;
            _world.Kill(victim);
            var killedAt = _world.Now;
            RunWithHalts(killedAt + TimeSpan.FromSeconds(20));
            Judge(incarnation, killedAt);
            _world.Start(victim);
            RunWithHalts(killedAt + TimeSpan.FromSeconds(30));
            _world.Sightings.Clear();
        }
    }

    private void RunWithHalts(TimeSpan until)
    {
        while (_world.Now < until)
        {
            var machine = _world.Machines[_random.Next(_world.Machines.Count)];
            if (machine.AsleepUntil <= _world.Now)
                _world.Pause(machine, TimeSpan.FromMilliseconds(_random.Next(50, 700)));
            _world.Run(Step);
        }
    }

    private void Judge(Guid incarnation, TimeSpan killedAt)
    {
        var about = _world.Sightings.Where(sighting => sighting.Incarnation == incarnation && sighting.At > killedAt).ToArray();
        var dead = about.Where(sighting => sighting.State == GossipState.Dead).Select(sighting => sighting.At - killedAt).ToArray();
        if (dead.Length > 0)
            _deaths.Add(new Death(about[0].At - killedAt, dead[0], dead.Length == _world.Machines.Count - 1 ? dead[^1] : null));
        else
            _deaths.Add(new Death(null, null, null));

        FalseSuspicions += False(GossipState.Suspect);
        FalseDeaths += False(GossipState.Dead);
    }

    private int False(GossipState state) => _world.Sightings.Where(sighting => sighting.State == state && sighting.Incarnation == sighting.About.Incarnation
        && sighting.About.Node is not null).Select(sighting => (sighting.Incarnation, sighting.Objections)).Distinct().Count();
}

/// <summary>How a kill became known; null if it did not within 20 s.</summary>
internal sealed record Death(TimeSpan? Suspected, TimeSpan? Called, TimeSpan? KnownToAll);
