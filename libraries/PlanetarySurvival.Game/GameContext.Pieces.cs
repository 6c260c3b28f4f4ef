using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Game;

// Pieces. An order counts as one message, however many pieces it concerns, and takes effect once for each.
public abstract partial class GameContext
{
    /// <summary>The largest radius of an order for pieces, in metres.</summary>
    public const int PieceOrderMetresMax = 50;

    /// <summary>The answer of <see cref="GameBuilder.BuildsFor"/>.</summary>
    internal EntityId Clan { get; set; }

    /// <summary>
    /// Returns the pieces whose centres are within a distance of a place: the nearest 32, nearest first. It counts as 20 calls.
    /// </summary>
    /// <param name="place">The whole ball must be within <see cref="RangeMetresMax"/>.</param>
    /// <param name="metres">Its radius.</param>
    /// <param name="builder">Null for all builders. The default id finds the pieces that belong to nobody.</param>
    public abstract ReadOnlySpan<Piece> PiecesNear(WorldPosition place, double metres, PlayerId? builder = null);

    /// <summary>
    /// Deals damage points to each piece whose centre is within a distance of a place. At its strength a piece falls apart, unless a
    /// structure stands on it. A handler of <see cref="GameBuilder.BeforeAction"/> can refuse that for each, as a strike.
    /// </summary>
    /// <param name="place">Within <see cref="RangeMetresMax"/>.</param>
    /// <param name="metres">Up to <see cref="PieceOrderMetresMax"/>. With 0 and a piece's centre, it is that piece alone.</param>
    /// <param name="points">Any number.</param>
    /// <param name="by">On whose behalf; the default for nobody's.</param>
    /// <param name="builder">Null for the pieces of all builders.</param>
    public abstract void DamagePieces(WorldPosition place, double metres, uint points, PlayerId by, PlayerId? builder = null);

    /// <summary>Takes damage points away. Otherwise it is like <see cref="DamagePieces"/>, and is checked as a mend.</summary>
    public abstract void MendPieces(WorldPosition place, double metres, uint points, PlayerId by, PlayerId? builder = null);

    /// <summary>
    /// Removes pieces without leaving what they were made of. Otherwise it is like <see cref="DamagePieces"/>, and is checked as a
    /// dismantling.
    /// </summary>
    public abstract void RemovePieces(WorldPosition place, double metres, PlayerId by, PlayerId? builder = null);

    /// <summary>
    /// Places the pieces of a blueprint, without their cost and whatever the ground is like. A piece is left out where a structure or
    /// another piece is in the way, or if a handler of <see cref="GameBuilder.BeforeAction"/> refuses it. Plants give way.
    /// </summary>
    /// <param name="blueprint">The file that <see cref="GameBuilder.Blueprint"/> has added.</param>
    /// <param name="place">Within <see cref="RangeMetresMax"/>. The top of the first foundation has its middle there.</param>
    /// <param name="degrees">Its heading.</param>
    /// <param name="owner">The default for nobody; players can then only destroy it.</param>
    public abstract void Place(string blueprint, WorldPosition place, double degrees, PlayerId owner);
}
