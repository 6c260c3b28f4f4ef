namespace PlanetarySurvival.Simulator;

/// <summary>Faults in the few milliseconds between a handover and its confirmation by the coordinators, which chance alone would rarely hit.</summary>
internal sealed partial class Storm
{
    /// <summary>Any mix of cuts, pauses and crashes of the two servers, and of elections.</summary>
    public void BreakHandOver() => AtHandOver((source, target) =>
    {
        foreach (var server in new[] { source, target })
        {
            if (_time.Chance(0.7))
                CutFromCoordinators(server, Lasting(50 * Millisecond, 3 * Second));
            if (_time.Chance(0.3))
                Cut(server.Name, (server == source ? target : source).Name, Lasting(50 * Millisecond, 3 * Second));
            Action<GameServerProcess>[] faults =
                [_ => { }, _ => { }, Terminate, hit => Kill(hit, losesDisk: false), hit => Stop(hit, Lasting(50 * Millisecond, 3 * Second))];
            var fault = faults[_time.Pick(faults.Length)];
            Soon(() => fault(server));
        }

        if (_time.Chance(0.2))
            Soon(Elect);
    });

    /// <summary>The target plays for a while, unheard by all, and crashes. The region returns to its former owner.</summary>
    public void LoseSuccessor() => AtHandOver((source, target) =>
    {
        CutFromCoordinators(source, 600 * Millisecond);
        CutFromCoordinators(target, 600 * Millisecond);
        _mesh.Network.Cut(target.Name, source.Name, 600 * Millisecond);
        _time.After(400 * Millisecond, () => _mesh.Kill(target, isReported: true, inTick: false, restartAfter: Second));
    });

    private void AtHandOver(Action<GameServerProcess, GameServerProcess> strike)
    {
        _mesh.AtNextHandOver = (source, target) =>
        {
            if (_time.Now < _end - Second)
                strike(source, target);
        };
        Drain();
    }

    private void Soon(Action fault) => _time.After(_time.Between(1, _time.Chance(0.5) ? 3 * Millisecond : 500 * Millisecond), fault);
}
