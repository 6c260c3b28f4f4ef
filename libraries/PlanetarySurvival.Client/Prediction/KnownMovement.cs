using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Movement;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>The movement factors that the game has given the player, by generation; see <see cref="Mobility"/>.</summary>
internal sealed class KnownMovement
{
    private readonly MovementFactors[] _factors = new MovementFactors[Mobility.Generations];
    private int _generation;

    /// <summary>Takes the player's own components.</summary>
    public void Follow(ReadOnlySpan<byte> block)
    {
        var mobility = Mobility.In(block);
        _generation = mobility.Generation;
        _factors[_generation] = mobility.Factors;
    }

    /// <summary>Makes a new input name the newest factors.</summary>
    public PlayerInput Mark(in PlayerInput input) => Mobility.WithGeneration(input, _generation);

    public MovementFactors Of(in PlayerInput input) => _factors[Mobility.GenerationOf(input)];
}
