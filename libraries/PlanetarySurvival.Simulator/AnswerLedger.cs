namespace PlanetarySurvival.Simulator;

/// <summary>
/// Checks that every action gets its answer while the session lasts. The exceptions need something broken: the client's path to the server
/// that did the action, or the way from that server to the other side of a border.
/// </summary>
internal sealed class AnswerLedger(WholeMesh mesh)
{
    /// <summary>The SDK's limit, counted from the acknowledgement of the input.</summary>
    private const long WaitMax = 3 * Timeline.Second;

    private readonly Dictionary<(PlayerId Player, uint Input), Open> _open = [];
    private long _brokenAt;

    public bool IsSettled => _open.Count == 0;

    public void Made(SimulatedPlayer player, PlayerPath path) => _open[(player.Id, player.Inputs)] = new Open(player, path, mesh.Time.Now);

    public void Answered(PlayerId player, uint input) => _open.Remove((player, input));

    /// <summary>Another connection's server applies the inputs after this one.</summary>
    public void Resumed(SimulatedPlayer player, PlayerPath path, uint applied)
    {
        foreach (var (key, open) in _open.Where(open => open.Key.Player == player.Id && open.Key.Input > applied))
            _open[key] = open with { Path = path };
    }

    public void SessionEnded(PlayerId player)
    {
        foreach (var key in _open.Keys.Where(key => key.Player == player))
            _open.Remove(key);
    }

    public void OutcomeUnknown(PlayerId player, uint input)
    {
        mesh.Count("actions of unknown outcome");
        if (mesh.Time.Now - _brokenAt < 2 * WaitMax)
            Answered(player, input);
    }

    public void NoteBroken() => _brokenAt = mesh.Time.Now;

    public void Check()
    {
        if (!mesh.Database.IsHealthy || mesh.Network.HasCuts || mesh.Leader is not { IsRunning: true } || mesh.Poison is not null ||
            mesh.DiskMicrosecondsMax > WholeMesh.DiskMicrosecondsUsually || mesh.Map.Regions.Values.Any(region => !region.Open) ||
            mesh.Servers.Values.Any(server => server is not { IsRunning: true, IsTicking: true }))
            NoteBroken();

        foreach (var (key, open) in _open)
        {
            var (player, path, since) = open;
            if (path is not { Process.IsAlive: true, IsOver: false } || IsCutOff(player))
                _open.Remove(key);
            else if (key.Input > player.Last.SafeInput || path.Process is not { IsRunning: true, IsTicking: true } ||
                mesh.Network.IsAnyCut(player.Name, path.Server) || mesh.Time.Now < player.Link.CongestedUntil)
                _open[key] = open with { Since = mesh.Time.Now };
            else if (mesh.Time.Now - since > WaitMax)
                mesh.Observer.Lost($"A1: {path.Server} does not answer the action in input {key.Input} of {player.Name}");
        }
    }

    // The server that applies its forwarded inputs has no way to answer.
    private bool IsCutOff(SimulatedPlayer player) => mesh.Servers.Values.Any(server => server != player.Server &&
        mesh.Network.IsAnyCut(player.Name, server.Name) && server.IsAlive && server.Simulation.Players.Contains(player.Id));

    private sealed record Open(SimulatedPlayer Player, PlayerPath Path, long Since);
}
