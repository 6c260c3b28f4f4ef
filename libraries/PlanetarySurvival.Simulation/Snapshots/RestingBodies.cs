using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Keeps bodies that lie still in the <see cref="Scene"/> without looking them up or encoding them again. Bodies are offered in nearly the same order in each
/// tick, so each is compared only with the one that had its turn in the tick before.
/// </summary>
internal sealed class RestingBodies(Scene scene)
{
    private readonly List<Turn> _turns = [];
    private int _next;

    /// <summary>Begins a tick.</summary>
    public void Begin()
    {
        CollectionsMarshal.SetCount(_turns, _next);
        _next = 0;
    }

    /// <summary>Takes a turn. Returns the row of a body that was kept; null if it has to be shown.</summary>
    public int? TryKeep(in BodyRecord body)
    {
        if (_next == _turns.Count)
            _turns.Add(default);

        ref var turn = ref CollectionsMarshal.AsSpan(_turns)[_next++];
        if (turn.Id == body.Id && turn.Place == body.Place && turn.Rotation == body.Rotation && scene.TryKeep(turn.Row))
            return turn.Row;

        turn = default;
        return null;
    }

    /// <summary>The body of the last turn was shown in a row.</summary>
    public void Shown(in BodyRecord body, int row) => _turns[_next - 1] = new Turn(body.Id, body.Place, body.Rotation, row);

    // The default matches no body, because no id is 0.
    private readonly record struct Turn(BodyId Id, WorldPosition Place, Vector4 Rotation, int Row);
}
