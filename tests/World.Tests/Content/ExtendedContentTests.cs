using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Tests.Content;

/// <summary>A game's additions to the standard content.</summary>
public sealed class ExtendedContentTests
{
    private const string Additions = """
        // Numbers are stored.
        {
          "items": [
            { "number": 300, "name": "log", "grams": 900, "stack": 10 },
            { "number": 65535, "name": "plank", "grams": 200, "stack": 50 }, /* the last number */
          ],
          "recipes": [{ "number": 900, "name": "saw", "takes": { "log": 1 }, "gives": { "plank": 4 }, "experience": 0 }],
          "structures": [
            { "number": 100, "name": "stove", "takes": { "brick": 1 }, "width": 80, "height": 80, "depth": 80, "stacks": 0,
              "machine": { "work": "burn", "fuel": "log", "ticks": 40, "power": 1000, "holds": 9 } },
            { "number": 101, "name": "sawmill", "takes": { "plank": 1 }, "width": 80, "height": 80, "depth": 80, "stacks": 0,
              "machine": { "work": "make", "ticks": 10, "power": 100, "holds": 4, "recipes": ["saw"] } },
          ],
        }
        """;

    [Fact]
    public void Machines_burn_carry_and_make_the_games_items()
    {
        var content = GameContent.Standard.Extend(Additions.ReplaceLineEndings("\r\n"));
        var (log, plank) = (content.ItemNamed("log").Id, content.ItemNamed("plank").Id);
        var works = new Base(content,
        [
            Machine("stove", logs: 3), Machine("storage", logs: 10), Machine("conveyor") with { From = 1, To = 3 }, Machine("sawmill", recipe: 900),
            Machine("conveyor") with { From = 3, To = 5 }, Machine("storage"),
        ]);

        works.Advance(600 * Base.TicksPerSecond);

        // Sawing takes 100 ticks, in which the stove uses up two logs.
        Assert.Equal((1u, 0u, 40u), (works[0].Items[log], works[1].Items[log], works[5].Items[plank]));

        Machine Machine(string name, uint logs = 0, ushort recipe = 0) => new(
            content.Structures.Single(kind => kind.Name == name), new MachineState(recipe, 0, default) { Bag = default(Bag).With(log, logs) }, Grid: 0);
    }

    [Theory]
    [InlineData("\"number\": 300", "\"number\": 25", "Item 'log' has 25 as 'number': expected 8 to 15 for a material, or 256 to 65535.")]
    [InlineData("\"number\": 300", "\"number\": 65535", "Item 'plank' has the number 65535, which is already in use.")]
    [InlineData("\"name\": \"log\"", "\"name\": \"brick\"", "Item 'brick' is defined twice.")]
    [InlineData("\"number\": 100", "\"number\": 32", "Structure 'stove' has the number 32, which is already in use.")]
    [InlineData("\"number\": 300", "\"number\": 8, \"colour\": \"red\"", "Item 'log' must have a colour such as")]
    [InlineData("\"number\": 300", "\"number\": 8, \"hardness\": 0", "Item 'log' has 0 as 'hardness': expected an integer from 1")]
    public void A_mistake_is_refused_by_the_name_of_its_entry(string text, string instead, string message) => Assert.Contains(
        $": {message}",
        Assert.Throws<FormatException>(() => GameContent.Standard.Extend(Additions.Replace(text, instead, StringComparison.Ordinal)))
            .Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_recipe_may_use_up_a_material_and_a_taught_technology_cannot_be_learned()
    {
        var content = GameContent.Standard.Extend("""
            {
              "items": [{ "number": 256, "name": "axe", "grams": 900, "stack": 1 }],
              "technologies": [{ "number": 40, "name": "knapping", "taught": true }],
              "recipes": [{ "number": 100, "name": "axe", "takes": { "stone": 5 }, "gives": { "axe": 1 }, "experience": 0 }],
            }
            """);
        var (items, progress) = (new Stock { [Material.Stone] = 6 }, new Progress(Experience: 1000, 0));

        Assert.Equal(ActionRefusal.None, Apply(new PlayerAction(PlayerActionKind.Craft, default, default, 1, 0, 0, 0, Target: 100)));
        Assert.Equal((1u, 1u), (items[Material.Stone], items[new ItemId(256)]));
        Assert.Equal(ActionRefusal.Unlearned, Apply(new PlayerAction(PlayerActionKind.Learn, default, default, 1, 0, 0, 0, Target: 40)));

        ActionRefusal Apply(PlayerAction action) => World.Crafting.CraftRules.Apply(content, action, ref items, ref progress);
    }
}
