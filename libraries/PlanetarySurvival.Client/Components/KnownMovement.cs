using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Client.Components;

/// <summary>The movement factors that the game has given the player, by generation, and its push; see <see cref="Mobility"/>.</summary>
internal sealed class KnownMovement
{
    private readonly MovementFactors[] _factors = new MovementFactors[Mobility.Generations];
    private int _generation;
    private (PlayerPush Push, byte Generation) _offered;
    private (PlayerPush Push, byte Generation) _taken;

    /// <summary>Takes the player's own components.</summary>
    public void Follow(ReadOnlySpan<byte> block)
    {
        var mobility = Mobility.In(block, Mobility.SentAt);
        _generation = mobility.Generation;
        _factors[_generation] = mobility.Factors;
        _offered = (mobility.Offered, mobility.OfferedGeneration);
        if (block.IsEmpty)
            _taken = default;
    }

    /// <summary>Makes a new input name the newest generation.</summary>
    public PlayerInput Mark(in PlayerInput input) => Mobility.WithGeneration(input, _generation);

    /// <summary>
    /// Returns the push of the input that was just marked, if any. Each push is returned once, although every update repeats it until
    /// it is applied, and so may a server that takes the player over.
    /// </summary>
    public PlayerPush TakePush()
    {
        if (_offered.Generation == 0 || _offered == _taken)
            return default;

        _taken = _offered;
        return _taken.Push;
    }

    public MovementFactors Of(in PlayerInput input) => _factors[Mobility.GenerationOf(input)];
}
