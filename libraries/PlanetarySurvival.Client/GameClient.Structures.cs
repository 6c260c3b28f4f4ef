using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client;

// The structures that servers list outside the snapshots.
public sealed partial class GameClient
{
    /// <summary>The connection that was last told which structures the client has. Only its updates build on those.</summary>
    private ServerConnection? _structuresFrom;

    private bool PrimaryListsStructures => (_session.Primary?.Extensions & ProtocolExtensions.Structures) > 0;

    /// <summary>
    /// Asks whether the player may take from a structure, by fetching nothing. The server checks access first, so it refuses this with
    /// <see cref="ActionRefusal.NotOwner"/> if not, and with <see cref="ActionRefusal.Nothing"/> if so.
    /// </summary>
    internal uint AskAccess(BodyId structure) =>
        Act(new ActionWish(PlayerActionKind.Fetch, Hand.Right, default, 0, Position, structure.Value));

    private void TellStructures()
    {
        if (_session.Primary is not { Connected: true } primary || primary == _structuresFrom || !_seesOthers || !PrimaryListsStructures)
            return;

        _structuresFrom = primary;
        primary.Send(_surroundings.Listed.Tell(Position), Delivery.Reliable);
    }

    private void OnStructures(ServerConnection connection, ushort number, ReadOnlySpan<byte> entries)
    {
        if (connection != _structuresFrom)
            return;

        _surroundings.Listed.Take(number, entries);
        if (_surroundings.FollowListed() && Field is not null)
            _ownView.Correct(_predicted.PredictAgain(Field));
    }

    // A server without the extension has shown its structures in snapshots by the first sweep.
    private void ForgetUnlistedStructures()
    {
        if (!PrimaryListsStructures)
            ForgetListedStructures();
    }

    private void ForgetListedStructures()
    {
        _structuresFrom = null;
        _surroundings.Listed.Clear();
    }
}
