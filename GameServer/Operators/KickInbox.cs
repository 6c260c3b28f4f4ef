using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Operators;

/// <summary>Players whom operators put out, on their way to the tick thread.</summary>
internal sealed class KickInbox
{
    /// <summary>Players that wait for the next tick; who asks for more is told to come back.</summary>
    private const int WaitingMax = 256;

    private readonly BoundedQueue<PlayerId> _waiting = new(WaitingMax);

    /// <summary>False if too many wait already.</summary>
    public bool TryAdd(PlayerId player) => _waiting.TryEnqueue(player);

    /// <summary>Gives the simulation whom it is to put out. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (_waiting.TryDequeue(out var player))
            simulation.Kick(player);
    }
}
