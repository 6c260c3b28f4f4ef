using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>
/// Checks that a player who is loaded from the database comes back with the acknowledged inventory or a later one. Input numbers restart at 0 then,
/// so they cannot show whether the state is older.
/// </summary>
internal sealed class AcknowledgedInventory(InputRing inputs, PredictedPlayer predicted)
{
    // Snapshots change the inventory at most once a tick, and far fewer ticks than this are ever unacknowledged.
    private const int ChangesMax = 1024;

    // The acknowledged inventory first, then each later one, with the applied input at which it was first seen.
    private readonly List<(uint Applied, Inventory Inventory)> _lawful = new(32);

    // Safe inputs at a restart whose first snapshot has not come yet.
    private uint? _safeAtRestart;

    /// <summary>Safe inputs before each restart that came back with another inventory; at least one for each.</summary>
    public long SafeBroken { get; private set; }

    /// <summary>A server has loaded the player from the database. Call it before the ring begins anew.</summary>
    public void Restart()
    {
        if (_lawful.Count == 0 || _safeAtRestart is not null)
            return;

        // All that this client has seen may come from an earlier client's inputs that were not safe yet.
        if (_lawful[0].Applied > inputs.AcknowledgedSafe)
        {
            _lawful.Clear();
            return;
        }

        // The row may be newer than the last snapshot. What an action then gave or took is known only to the server that is gone.
        for (var sequence = inputs.Safe + 1; sequence <= inputs.Made; sequence++)
        {
            if (inputs[sequence].Action.Kind != PlayerActionKind.None)
            {
                _lawful.Clear();
                return;
            }
        }

        _lawful.AddRange(predicted.UnconfirmedInventories().Select(inventory => (inputs.Made, inventory)));
        _safeAtRestart = inputs.Safe;
    }

    /// <summary>Takes the acting server's newest snapshot, which the ring already knows of.</summary>
    public void Note(in Snapshot snapshot)
    {
        if (_safeAtRestart is { } safe)
        {
            if (snapshot.AppliedInput == 0 && !IsLawful(snapshot.Inventory))
                SafeBroken += Math.Max(1, safe);
            _safeAtRestart = null;
            _lawful.Clear();
        }

        // A replica that took over may lack inputs that were not safe.
        while (_lawful.Count > 0 && _lawful[^1].Applied > snapshot.AppliedInput)
            _lawful.RemoveAt(_lawful.Count - 1);
        if (_lawful.Count == 0 || _lawful[^1].Inventory != snapshot.Inventory)
            _lawful.Add((snapshot.AppliedInput, snapshot.Inventory));
        while (_lawful.Count > ChangesMax || (_lawful.Count > 1 && _lawful[1].Applied <= inputs.AcknowledgedSafe))
            _lawful.RemoveAt(0);
    }

    /// <summary>Another device plays the account, so whatever comes back is lawful.</summary>
    public void Forget()
    {
        _safeAtRestart = null;
        _lawful.Clear();
    }

    private bool IsLawful(Inventory inventory) => _lawful.Exists(entry => entry.Inventory == inventory);
}
