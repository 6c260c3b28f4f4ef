namespace PlanetarySurvival.Game.Tests;

public sealed class GameSchemaTests
{
    [Fact]
    public void A_game_describes_its_components_by_name()
    {
        var layout = Layout.Of<Pet>(Layout.Roles.Component);
        var schema = new GameSchema(GameDefinition.Of<Pets>().Schema);
        var bytes = layout.Encode(new Pet(new EntityId(7, IsPlayer: true), -3, 1.5f, true), new byte[255]).ToArray();

        // Component 0 is the engine's, and 9 is one of a later build.
        var described = schema.Describe([0, 1, 255, 1, (byte)bytes.Length, .. bytes, 9, 1, 42]);

        Assert.Equal(["Pet", "#9"], described.Keys);
        Assert.Equal(new() { ["Owner"] = "player 7", ["Mood"] = "-3", ["Speed"] = "1.5", ["Sits"] = "true" }, described["Pet"]);
        Assert.Equal("2A", described["#9"]["bytes"]);
        Assert.Equal(bytes, schema.Components[1].Encode(described["Pet"]));
    }

    [Fact]
    public void Missing_bytes_read_as_zero_and_fields_of_an_unknown_type_as_bytes()
    {
        var component = Struct("A: UInt16", "B: Hologram", "C: Byte");

        Assert.Equal(new() { ["A"] = "5" }, component.Describe([5]));
        Assert.Equal(new() { ["A"] = "5", ["other bytes"] = "0102" }, component.Describe([5, 0, 1, 2]));
    }

    [Theory]
    [InlineData("Byte", "255", "255")]
    [InlineData("Byte", " Tame ", "Tame")]
    [InlineData("Byte", "1", "Tame")]
    [InlineData("SByte", "-128", "-128")]
    [InlineData("Int64", "-9223372036854775808", "-9223372036854775808")]
    [InlineData("UInt64", "18446744073709551615", "18446744073709551615")]
    [InlineData("Int32", "", "0")]
    [InlineData("Boolean", "TRUE", "true")]
    [InlineData("Double", "-1e3", "-1000")]
    [InlineData("EntityId", "entity 00000000000000a7", "entity 00000000000000a7")]
    [InlineData("EntityId", "", "none")]
    [InlineData("Text", " <b>Käse</b> ", " <b>Käse</b> ")]
    public void A_value_is_read_as_it_was_entered(string type, string entered, string shown)
    {
        var action = Struct($"A: {type}", "B: Byte");

        var bytes = action.Encode(new Dictionary<string, string> { ["A"] = entered, ["B"] = "9" });

        Assert.Equal(new() { ["A"] = shown, ["B"] = "9" }, action.Describe(bytes));
    }

    [Theory]
    [InlineData("UInt16", "65536", "a whole number from 0 to 65535")]
    [InlineData("Int16", "1.5", "a whole number from -32768 to 32767")]
    [InlineData("Byte", "Wild", "Tame")]
    [InlineData("Boolean", "2", "true or false")]
    [InlineData("Single", "NaN", "a number such as -1.5")]
    [InlineData("Single", "1e39", "a number such as -1.5")]
    [InlineData("EntityId", "7", "'none', 'player 7' or 'entity 00000000000000a7'")]
    [InlineData("Text", "äääääääääääääääääääääääääääääää", "at most 60 bytes")]
    public void An_invalid_value_is_refused_with_what_is_expected(string type, string entered, string expected)
    {
        var action = Struct($"A: {type}");

        var problem = Assert.Throws<ArgumentException>(() => action.Encode(new Dictionary<string, string> { ["A"] = entered }));

        Assert.Equal($"A must be {expected}.", problem.Message);
    }

    // If the first field is a byte, it is an enum with the member Tame.
    private static GameSchema.Struct Struct(params string[] fields) => new GameSchema(
    [
        ("action", 1, "Act"), ("of a later release", 1, "anything"),
        .. fields.Select((field, i) => ("action 1 field", i + 1, field)),
        .. fields.Take(1).Where(field => field == "A: Byte").Select(_ => ("action 1 field 1 member", 1, "Tame")),
    ]).Actions[0];

    [Component(1, Seen.Nearby)]
    private record struct Pet(EntityId Owner, short Mood, float Speed, bool Sits);

    private sealed class Pets : IGame
    {
        public void Define(GameBuilder game) => game.Walker(1, "dog").With<Pet>();
    }
}
