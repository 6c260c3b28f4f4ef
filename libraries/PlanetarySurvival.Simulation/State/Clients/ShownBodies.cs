using System.Runtime.InteropServices;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The bodies of a region that a client may see. Those at rest stay in the <see cref="Scene"/> without being read again.</summary>
internal sealed class ShownBodies
{
    public List<(int Row, SceneRow Resting)> Free { get; } = [];

    public List<(int Row, SceneRow Resting)> Frozen { get; } = [];

    /// <summary>What the lists were made for.</summary>
    public (uint Arrangement, uint Vicinity)? Versions { get; set; }

    /// <summary>Has a frozen body read again, because its components may have changed.</summary>
    public void Refresh(int row)
    {
        foreach (ref var body in CollectionsMarshal.AsSpan(Frozen))
        {
            if (body.Row == row)
                body.Resting = default;
        }
    }
}

/// <summary>An entity's row in the <see cref="Scene"/>, and its <see cref="SceneEntity.Serial"/>. The default matches nothing.</summary>
internal readonly record struct SceneRow(int Row, uint Serial);
