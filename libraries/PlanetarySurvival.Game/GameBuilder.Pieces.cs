using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Game;

// Who owns a base, and the game's own buildings.
public sealed partial class GameBuilder
{
    internal Dictionary<uint, Blueprint> Blueprints { get; } = [];

    /// <summary>
    /// Declares a player's clan: a named entity, or none. The foundations that it places belong to that clan, and so does what any member
    /// builds onto them. Every present member can extend, mend and dismantle those pieces, and a former one cannot. The handler runs on
    /// the player at each such action, and its changes are discarded.
    /// </summary>
    public GameBuilder BuildsFor(Func<GameContext, EntityId> clanOf)
    {
        if (Handlers.Exists(other => other.PlayerEvent == PlayerEvent.BuildsFor))
            throw new InvalidOperationException("BuildsFor is declared twice: a player builds for one clan.");

        return Add(new Handler(Name(nameof(BuildsFor), clanOf), c => c.Clan = clanOf(c)) { PlayerEvent = PlayerEvent.BuildsFor });
    }

    /// <summary>Adds a blueprint for <see cref="GameContext.Place"/>. Declare the content with its pieces first.</summary>
    /// <param name="file">The name of an <c>EmbeddedResource</c> of the game's assembly, as <c>ops pieces export</c> writes it.</param>
    public GameBuilder Blueprint(string file)
    {
        using var text = new StreamReader(Resource(file));
        try
        {
            Blueprints[KeyOfBlueprint(file)] = new Blueprint(text.ReadToEnd(), Items);
            return this;
        }
        catch (FormatException problem)
        {
            throw new InvalidOperationException($"{file} is invalid. {problem.Message}", problem);
        }
    }

    /// <summary>An order stores this, so it must never be derived differently.</summary>
    internal static uint KeyOfBlueprint(string file) => BinaryPrimitives.ReadUInt32LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(file)));
}
