using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;
using ActionResult = PlanetarySurvival.Client.ActionResult;
using BuiltInAction = PlanetarySurvival.Engine.BuiltInAction;
using Hand = PlanetarySurvival.Contracts.Players.Hand;

namespace PlanetarySurvival.Native;

// What the player does.
internal sealed partial class NativeClient
{
    private GameClient Connected => _client ?? throw new WrongStateException("The client has not connected.");

    public Status Act(in BuiltInAction action, out uint number)
    {
        RequireRoom(_resultsUnread);
        var client = Connected;
        var hand = HandOf(action.Hand);
        var place = _axes.Position(action.Place, "place");
        var radius = action.Radius / _axes.Scale;
        var target = new BodyId(action.Target);
        var units = (int)Math.Min(action.Units, int.MaxValue);
        number = action.Kind switch
        {
            ActKind.Dig => client.Dig(place, radius, hand),
            ActKind.Fill => ItemOf(action.Number).IsMaterial
                ? client.Fill(place, radius, (Material)action.Number, hand)
                : throw new ArgumentException($"Item {action.Number} is no material."),
            ActKind.Take => client.Take(target, hand),
            ActKind.Drop => client.Drop(place, ItemOf(action.Number), units, hand),
            ActKind.Craft => client.Craft(RecipeOf(action.Number), units),
            ActKind.Learn => client.Learn(
                Content.FindTechnology((ulong)action.Number) ?? throw new ArgumentException($"There is no technology {action.Number}.")),
            ActKind.Trade => client.Trade(
                new PlayerId(action.Target), GoodsOf(action.Number, action.Units), GoodsOf(action.Asked.Number, action.Asked.Units)),
            ActKind.Build => client.Build(place, StructureOf(action.Number), hand),
            ActKind.Store when units == 0 => client.Open(target, hand),
            ActKind.Store => client.Store(target, ItemOf(action.Number), units, hand),
            ActKind.Fetch => client.Fetch(target, ItemOf(action.Number), units, hand),
            ActKind.Dismantle => client.Dismantle(target, hand),
            ActKind.Instruct => client.Instruct(target, RecipeOf(action.Number), hand),
            ActKind.Strike => client.Strike(target, hand),
            ActKind.Mend => client.Mend(target, hand),
            >= ActKind.PlacePiece and <= ActKind.Harvest => ActOnScenery(action, place, hand),
            _ => throw new ArgumentException($"ps_act has no action of the kind {(int)action.Kind}."),
        };
        _resultsUnread++;
        return Status.Ok;
    }

    public Status Perform(int action, ReadOnlySpan<byte> value, EntityId target, Engine.Hand hand, out uint number)
    {
        // C has no empty structs, so an action without fields has one byte.
        var layout = LayoutOf(Layout.Roles.Action, action);
        if (value.Length != layout.Size && (layout.Size, value.Length) != (0, 1))
            throw new ArgumentException($"{layout.Name} has {layout.Size} bytes in the manifest, but size is {value.Length}.");
        if (!layout.IsValid(value))
            throw new ArgumentException($"{layout.Name} needs finite numbers, booleans of 0 or 1, and texts of one line of UTF-8.");

        RequireRoom(_resultsUnread);
        number = Connected.Perform(layout, value[..layout.Size], target.IsNone ? default : target, HandOf(hand));
        _resultsUnread++;
        return Status.Ok;
    }

    public Status Say(string text) => Connected.Say(text) ? Status.Ok : Status.None;

    public Status Report(ulong player, string reason) => Connected.Report(new PlayerId(player), reason) ? Status.Ok : Status.None;

    private void TellResult(ActionResult result)
    {
        var told = new Engine.ActionResult
        {
            Kind = (ActKind)result.Kind,
            Outcome = (Outcome)result.Outcome,
            Refusal = (Refusal)result.Refusal,
            Spent = result.Spent,
            Body = result.Body,
        };
        _events.Add(new(new() { Kind = EventKind.Action, Number = result.Number, Result = told }, Subject: result));
    }

    private ItemId ItemOf(int number) => number is >= 0 and <= ushort.MaxValue && Content.FindItem(new((ushort)number)) is { } item
        ? item.Id
        : throw new ArgumentException($"There is no item {number}.");

    private Goods GoodsOf(int number, uint units)
    {
        if (units == 0)
            return default;

        var item = ItemOf(number);
        var least = item.UnitsPerSize;
        return units / least is >= 1 and <= byte.MaxValue and var size
            ? Goods.Of(item, (byte)size)
            : throw new ArgumentException(
                $"The quantity of item {number} must be {least} to {byte.MaxValue * least} units, but is {units}.");
    }

    private static Hand HandOf(Engine.Hand hand) => hand switch
    {
        Engine.Hand.Right => Hand.Right,
        Engine.Hand.Left => Hand.Left,
        _ => throw new ArgumentException($"There is no hand {hand}."),
    };
}
