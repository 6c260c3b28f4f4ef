using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Simulator;

// Faults that leave the machine running.
internal sealed partial class Storm
{
    /// <summary>A second of tolerance, and what a clock that is a tenth off drifts without a majority.</summary>
    private static readonly TimeSpan DateErrorMax = TimeSpan.FromSeconds(5);

    private bool _hasPoisoned;

    public void StallTick() => AnyServer().StallTick(Lasting(100 * Millisecond, 6 * Second));

    /// <summary>Once in a storm. When that ends, the bug is fixed.</summary>
    public void PoisonState()
    {
        if (_hasPoisoned)
            return;

        _hasPoisoned = true;
        var part = _time.Chance(0.5) ? new WorldPart(Player: AnyPlayer().Id) : new WorldPart(ThinWorld.Regions[_time.Pick(4)]);
        _mesh.Poison = new Poison(part, (FaultKind)_time.Pick(3), Stage: 5 + _time.Pick(24));
        _time.Tell($"the {part.Kind} {part.Name} is poisoned");
        _time.At(_end, () => _mesh.Poison = null);
    }

    /// <summary>On one machine at a time, by seconds or by years. The servers that knew the time must keep it.</summary>
    public void SetClock()
    {
        if (_time.DateErrors.Count > 0)
            return;

        var name = _time.Chance(0.7) ? AnyServer().Name : AnyCoordinator().Name;
        var witnesses = _mesh.Servers.Values.Where(server => server.MeshTime.AgreedTime != 0 && ErrorOf(server).TotalSeconds < 1).ToArray();
        _time.DateErrors[name] = TimeSpan.FromSeconds(Math.Pow(8, 1 + _time.Pick(9)) * (_time.Chance(0.5) ? 1 : -1));
        _time.Tell($"the clock of {name} is set off by {_time.DateErrors[name]}");
        _mesh.Count("wrong clocks");
        _time.After(Lasting(Second, 8 * Second), () =>
        {
            // An older release has no vote, and would not follow the result either.
            var voters = witnesses.Where(server => server.IsAlive && !_mesh.OlderRelease.Contains(server.Name));
            foreach (var server in voters.Where(server => ErrorOf(server) > DateErrorMax))
                _mesh.Observer.Fail($"F4: the time of {server.Name} is {ErrorOf(server)} off");
            _time.DateErrors.Clear();
        });
    }

    /// <summary>The database is gone from the moment at which a server has read the order.</summary>
    public void TeleportIntoOutage()
    {
        var player = AnyPlayer();
        _mesh.Teleports.Order(player);
        Await();

        void Await()
        {
            if (player.Server?.World.Players.GetValueOrDefault(player.Id)?.Teleport is not null)
                LoseDatabase();
            else if (_time.Now < _end - Second && _mesh.Teleports.Open.Any(order => order.Player == player.Id))
                _time.After(50 * Millisecond, Await);
        }
    }

    private TimeSpan ErrorOf(GameServerProcess server) => (server.MeshTime.GetUtcNow() - _time.Date).Duration();
}
