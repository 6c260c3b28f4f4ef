using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Sessions;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Directing;

/// <summary>Polls the database for <see cref="Directives"/>.</summary>
internal sealed class DirectivePoll(ServerWorld world, ClientSessions sessions)
{
    private const uint TicksPerPoll = ProtocolLimits.TickRate / 2;

    private bool _isInFlight;
    private uint _askedTick;

    public void Step()
    {
        if (_isInFlight || world.Tick - _askedTick < TicksPerPoll)
            return;

        _askedTick = world.Tick;
        _isInFlight = true;
        world.Output.Requests.Add(new LoadDirectives([.. world.Players.Keys.Union(sessions.Connected())], [], [.. world.Regions.Select(region => region.Id)]));
    }

    public void Loaded() => _isInFlight = false;
}
