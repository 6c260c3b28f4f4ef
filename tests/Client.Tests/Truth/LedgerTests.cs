using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Truth;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client.Tests.Truth;

public sealed class LedgerTests
{
    private static readonly Deed _dig = new(PlayerActionKind.Dig, Vector3.Zero, 1);
    private static readonly Deed _drop = new(PlayerActionKind.Drop, Vector3.Zero, Item: Material.Iron, Units: 64);

    private readonly Ledger _ledger = new();

    [Fact]
    public void What_was_acknowledged_and_is_carried_is_right()
    {
        Close(Iron(100));
        _ledger.Ask(1, _dig);
        _ledger.Enter(new ActionResult(1, PlayerActionKind.Dig, ActionOutcome.Done, Gained: Iron(50)));
        _ledger.Ask(2, _drop);
        _ledger.Enter(new ActionResult(2, PlayerActionKind.Drop, ActionOutcome.Done, Spent: 64));
        Close(Iron(86));

        Assert.Equal((1, 0, 0), (_ledger.Checks, _ledger.Lost, _ledger.Doubled));
    }

    [Theory]
    [InlineData(100, 50, 0)]
    [InlineData(170, 0, 20)]
    public void What_is_missing_or_too_much_is_seen_once(uint carried, long lost, long doubled)
    {
        Close(Iron(100));
        _ledger.Ask(1, _dig);
        _ledger.Enter(new ActionResult(1, PlayerActionKind.Dig, ActionOutcome.Done, Gained: Iron(50)));
        Close(Iron(carried));
        Close(Iron(carried));

        Assert.Equal((lost, doubled), (_ledger.Lost, _ledger.Doubled));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(40, 60)]
    public void A_respawn_excuses_only_the_loss_of_everything(uint carried, long lost)
    {
        Close(Iron(100));
        _ledger.Compare(Iron(carried));

        _ledger.Respawned();

        Assert.Equal(lost, _ledger.Lost);
    }

    [Fact]
    public void Nothing_is_compared_while_an_answer_is_open_or_after_one_that_says_nothing()
    {
        Close(Iron(100));
        _ledger.Ask(1, _dig);
        Close(Iron(150));
        _ledger.Enter(new ActionResult(1, PlayerActionKind.Dig, ActionOutcome.Unknown));
        Close(Iron(150));
        _ledger.Forget();
        Close(Iron(151));

        Assert.Equal((0, 0, 0), (_ledger.Checks, _ledger.Lost, _ledger.Doubled));
    }

    private static Inventory Iron(uint units)
    {
        var inventory = new Inventory();
        inventory[(int)Material.Iron] = units;
        return inventory;
    }

    private void Close(in Inventory carried)
    {
        for (var i = 0; i < Ledger.CalmLooks; i++)
            _ledger.Look(carried);
    }
}
