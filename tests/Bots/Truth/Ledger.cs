using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Bots.Truth;

/// <summary>
/// The books of one player: what it carried, and what final answers have added and taken since. Once nothing is open it must carry exactly that, whichever
/// servers died meanwhile. It outlives the player's clients.
/// </summary>
public sealed class Ledger(TimeProvider? time = null)
{
    /// <summary>Looks in a row, with nothing open, after which the books are closed: half a second.</summary>
    public const int CalmLooks = 45;

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private readonly Dictionary<uint, (Deed Deed, DateTimeOffset AskedAt)> _open = [];
    private readonly long[] _owned = new long[Inventory.ItemCount];
    private bool _isKnown;
    private int _calm;
    private long _lostAtOnce;

    /// <summary>Times that the books were compared with what is carried.</summary>
    public long Checks { get; private set; }

    /// <summary>Units that were acknowledged and are not there.</summary>
    public long Lost { get; private set; }

    /// <summary>Units that are there and were never acknowledged.</summary>
    public long Doubled { get; private set; }

    /// <summary>What it has built.</summary>
    public Estate Estate { get; } = new();

    /// <summary>Whether nothing is open that changes what it has built.</summary>
    public bool IsEstateSettled => !_open.Values.Any(open => Estate.IsAbout(open.Deed));

    /// <summary>Whether every action has its final answer.</summary>
    public bool IsSettled => _open.Count == 0;

    /// <summary>Something was asked for, under that number.</summary>
    public void Ask(uint number, in Deed deed)
    {
        _open.Add(number, (deed, _time.GetUtcNow()));
        _calm = 0;
    }

    /// <summary>What became of it.</summary>
    public void Enter(in ActionResult result)
    {
        _calm = 0;
        if (!_open.Remove(result.Number, out var open))
            return;

        var deed = open.Deed;
        Estate.Enter(deed, open.AskedAt, result, _time.GetUtcNow());

        // Nobody knows whether it was done.
        if (result.Outcome == ActionOutcome.Unknown)
            Forget();

        // What something is made of is known beforehand, and no answer repeats it.
        if (result.Outcome == ActionOutcome.Done && Makes(deed) is { } takes)
            Enter(takes, -Math.Max(1, deed.Units));
        else
            _owned[deed.Item.Number] -= result.Spent;
        Enter(result.Gained, 1);
    }

    /// <summary>Something came or went of which no answer tells, such as what lies on the ground: the books begin anew.</summary>
    public void Forget() => (_isKnown, _calm) = (false, 0);

    /// <summary>
    /// The game has moved the player, as it does just after a deadly fall. If all that the player had has just vanished, it lies where the
    /// player died.
    /// </summary>
    public void Respawned()
    {
        Lost -= _lostAtOnce;
        _lostAtOnce = 0;
        Forget();
    }

    /// <summary>Compares what the player has now, once nothing was open for a while.</summary>
    public void Look(in Inventory carried)
    {
        if (IsSettled && ++_calm == CalmLooks)
            Compare(carried);
    }

    /// <summary>Compares at once and goes on from what is carried. For an inventory that is known to be acknowledged.</summary>
    public void Compare(in Inventory carried)
    {
        var lostBefore = Lost;
        for (var i = 0; i < Inventory.ItemCount; i++)
        {
            if (_isKnown)
            {
                Lost += Math.Max(0, _owned[i] - carried[i]);
                Doubled += Math.Max(0, carried[i] - _owned[i]);
            }

            _owned[i] = carried[i];
        }

        _lostAtOnce = carried.Total == 0 ? _lostAtOnce + Lost - lostBefore : 0;
        Checks += _isKnown ? 1 : 0;
        _isKnown = true;
    }

    private static Inventory? Makes(in Deed deed) => deed.Kind switch
    {
        PlayerActionKind.Craft => GameContent.Standard.FindRecipe(deed.Target)!.Takes,
        PlayerActionKind.Build => GameContent.Standard.FindStructure(deed.Target)!.Takes,
        _ => null,
    };

    private void Enter(in Inventory items, int sign)
    {
        for (var i = 0; i < Inventory.ItemCount; i++)
            _owned[i] += sign * items[i];
    }
}
