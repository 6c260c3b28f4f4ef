using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.World.Tests.Content;

public class GameContentTests
{
    private const string Text = """
        {
          "carried": { "kilograms": 100, "stacks": 5 },
          "items": [
            { "number": 0, "name": "stone", "grams": 250, "stack": 64 }, { "number": 1, "name": "sand", "grams": 100, "stack": 64 },
            { "number": 2, "name": "soil", "grams": 250, "stack": 64 }, { "number": 3, "name": "iron", "grams": 700, "stack": 64 },
            { "number": 4, "name": "coal", "grams": 250, "stack": 64 }, { "number": 5, "name": "copper", "grams": 250, "stack": 64 },
            { "number": 6, "name": "ice", "grams": 250, "stack": 64 }, { "number": 7, "name": "titanium", "grams": 250, "stack": 64 },
            { "number": 16, "name": "plate", "of": { "iron": 8, "coal": 1 }, "stack": 10 },
            { "number": 20, "name": "box", "of": { "iron": 16, "coal": 2 }, "stack": 1 }
          ],
          "technologies": [
            { "number": 3, "name": "smelting", "experience": 10 },
            { "number": 5, "name": "boxes", "experience": 10, "needs": ["smelting"] }
          ],
          "recipes": [
            { "number": 1, "name": "melt", "takes": { "iron": 8, "coal": 1 }, "gives": { "plate": 1 }, "technology": "smelting", "experience": 2 },
            { "number": 9, "name": "bend", "takes": { "plate": 2 }, "gives": { "box": 1 }, "experience": 0 }
          ],
          "structures": [
            { "number": 40, "name": "shed", "takes": { "plate": 4, "stone": 10 }, "width": 300, "height": 200, "depth": 10, "stacks": 7, "reach": 9 },
            {
              "number": 41, "name": "press", "takes": { "plate": 1 }, "width": 100, "height": 100, "depth": 100, "stacks": 0,
              "machine": { "work": "make", "ticks": 30, "power": 50, "holds": 2, "recipes": ["melt", "bend"] }
            },
            {
              "number": 42, "name": "stove", "takes": { "plate": 1 }, "width": 100, "height": 100, "depth": 100, "stacks": 0,
              "machine": { "work": "burn", "fuel": "coal", "ticks": 20, "power": 60, "holds": 3 }
            }
          ]
        }
        """;

    [Fact]
    public void Content_is_read_as_it_is_written()
    {
        var content = GameContent.Parse(Text);
        Assert.Equal((100_000u, 5u), (content.CarriedGramsMax, content.CarriedStacksMax));

        var plate = content.Find(new Item(16))!;
        Assert.Equal(("plate", 8 * 700u + 250, 10u), (plate.Name, plate.Grams, plate.Stack));
        Assert.Null(content.Find(new Item(17)));
        Assert.Null(content.Find(new Item(255)));

        var melt = content.FindRecipe(1)!;
        Assert.Equal((8u, 1u, 2u), (melt.Takes[(int)Material.Iron], melt.Gives[16], melt.Experience));
        Assert.Equal(content.FindTechnology(3), melt.Technology);
        Assert.Equal(1UL << 3, content.FindTechnology(5)!.Needs);
        Assert.Null(content.FindRecipe(0));
        Assert.Null(content.FindTechnology(ulong.MaxValue));

        var shed = content.FindStructure(40)!;
        Assert.Equal((new Item(40), "shed", 4u, 10u, 7u), (shed.Item, shed.Name, shed.Takes[16], shed.Takes[(int)Material.Stone], shed.Stacks));
        Assert.Equal(BodyShape.Box(1.5f, 1, 0.05f), shed.Shape);
        Assert.Equal((null, 9u), (shed.Machine, shed.ReachMetres));
        Assert.Null(content.FindStructure(16));

        var press = content.FindStructure(41)!.Machine!;
        Assert.Equal((MachineWork.Make, 30u, 50u, 2u, null), (press.Work, press.Ticks, press.Power, press.Holds, press.Fuel));
        Assert.Equal([melt, content.FindRecipe(9)!], press.Recipes);
        Assert.Equal(Material.Coal, content.FindStructure(42)!.Machine!.Fuel);
    }

    [Theory]
    [InlineData("\"stacks\": 5", "\"stacks\": 0", "carried has 0 as 'stacks': expected an integer from 1 to 10000.")]
    [InlineData("\"stacks\": 5", "\"stacks\": 5, \"stacks\": 6", "carried has a duplicate field 'stacks'.")]
    [InlineData("\"number\": 7,", "\"number\": 6,", "Item 'titanium' has the number 6, which is already in use.")]
    [InlineData("\"number\": 7,", "\"number\": 8,", "Item 7 is missing: every terrain material (0 to 7) must be defined.")]
    [InlineData("\"number\": 16,", "\"number\": 32,", "Item 'plate' has 32 as 'number': expected 0 to 31, or 256 to 65535.")]
    [InlineData("\"number\": 16,", "\"number\": 15,", "Item 'plate' is missing the required field 'grams'.")]
    [InlineData("\"number\": 16,", "\"number\": -1,", "Item 'plate' has -1 as 'number': expected an integer from 0 to 65535.")]
    [InlineData("\"number\": 16,", "\"number\": 1.5,", "Item 'plate' has 1.5 as 'number': expected an integer from 0 to 65535.")]
    [InlineData("\"grams\": 700", "\"grams\": 4000", "Item 'iron' has 4000 as 'grams': expected an integer from 1 to 3906.")]
    [InlineData("\"name\": \"box\"", "\"name\": \"plate\"", "Item 'plate' is defined twice.")]
    [InlineData("\"name\": \"box\"", "\"name\": 7", "Item in row 10 must have a non-empty string in 'name'.")]
    [InlineData("\"name\": \"box\", ", "", "Item in row 10 is missing the required field 'name'.")]
    [InlineData("\"iron\": 16, \"coal\": 2", "\"plate\": 2", "Item 'box' lists a crafted item in 'of': only terrain materials are allowed.")]
    [InlineData("\"iron\": 16, \"coal\": 2", "\"iron\": 1000", "Item 'box' weighs 700000 g: the maximum is 250000 g.")]
    [InlineData("\"iron\": 16, \"coal\": 2", "", "Item 'box' must list at least one item in 'of'.")]
    [InlineData("\"stack\": 1 }", "\"stack\": 1, \"colour\": 1 }", "Item 'box' has an unexpected field 'colour'.")]
    [InlineData("[\"smelting\"]", "[\"boxes\"]", "Technology 'boxes' refers to 'boxes', but there is no previously defined technology with that name.")]
    [InlineData("[\"smelting\"]", "\"smelting\"", "Technology 'boxes' must have an array in 'needs'.")]
    [InlineData("\"number\": 5, \"name\": \"boxes\"", "\"number\": 64, \"name\": \"boxes\"",
        "Technology 'boxes' has 64 as 'number': expected an integer from 0 to 63.")]
    [InlineData("\"technology\": \"smelting\"", "\"technology\": \"magic\"", "Recipe 'melt' refers to 'magic', but there is no technology with that name.")]
    [InlineData("\"takes\": { \"plate\": 2 }", "\"takes\": { \"plat\": 2 }", "Recipe 'bend' refers to 'plat', but there is no item with that name.")]
    [InlineData("\"takes\": { \"plate\": 2 }", "\"takes\": {}", "Recipe 'bend' must list at least one item in 'takes'.")]
    [InlineData("\"takes\": { \"plate\": 2 }", "\"takes\": 2", "Recipe 'bend', 'takes' must be a JSON object.")]
    [InlineData("\"number\": 40", "\"number\": 31", "Structure 'shed' has 31 as 'number': expected an integer from 32 to 255.")]
    [InlineData("\"width\": 300", "\"width\": 401", "Structure 'shed' has 401 as 'width': expected an integer from 10 to 400.")]
    [InlineData("\"plate\": 4, ", "\"plank\": 4, ", "Structure 'shed' refers to 'plank', but there is no item with that name.")]
    [InlineData("\"work\": \"make\"", "\"work\": \"bake\"",
        "Structure 'press', 'machine' has 'bake' as 'work': expected mine, make, burn, carry or charge.")]
    [InlineData("\"ticks\": 30", "\"ticks\": 0", "Structure 'press', 'machine' has 0 as 'ticks': expected an integer from 1 to 36000.")]
    [InlineData("\"melt\", \"bend\"", "", "Structure 'press', 'machine' must list at least one recipe in 'recipes'.")]
    [InlineData("\"melt\", \"bend\"", "\"smelt\"", "Structure 'press', 'machine' refers to 'smelt', but there is no recipe with that name.")]
    [InlineData("\"coal\": 1 }, \"gives\": {", "\"coal\": 2 }, \"gives\": { \"coal\": 1,",
        "Structure 'press', 'machine' cannot run recipe 'melt': an item is both its input and its output.")]
    [InlineData("\"fuel\": \"coal\", ", "", "Structure 'stove', 'machine' is missing the required field 'fuel'.")]
    [InlineData("\"holds\": 3", "\"holds\": 3, \"recipes\": []", "Structure 'stove', 'machine' has an unexpected field 'recipes'.")]
    [InlineData("\"stacks\": 0", "\"stacks\": 1", "Structure 'press' has 1 as 'stacks': expected an integer from 0 to 0.")]
    [InlineData("\"stacks\": 0", "\"stacks\": 0, \"reach\": 9", "Structure 'press' has an unexpected field 'reach'.")]
    [InlineData("\"reach\": 9", "\"reach\": 101", "Structure 'shed' has 101 as 'reach': expected an integer from 1 to 100.")]
    [InlineData("\"reach\": 9", "\"walls\": 20", "Structure 'shed' is too small for a doorway: increase 'width' or 'height', or reduce 'walls'.")]
    [InlineData("\"reach\": 9", "\"strength\": 0", "Structure 'shed' has 0 as 'strength': expected an integer from 1 to 10000.")]
    [InlineData("\"number\": 9", "\"number\": 1", "Recipe 'bend' has the number 1, which is already in use.")]
    public void What_cannot_be_is_refused_by_the_name_of_the_entry(string text, string instead, string message)
    {
        Assert.Contains(text, Text, StringComparison.Ordinal);
        var refusal = Assert.Throws<FormatException>(() => GameContent.Parse(Text.Replace(text, instead, StringComparison.Ordinal)));
        Assert.Matches($@"^(Line \d+: )?{Regex.Escape(message)}$", refusal.Message);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{")]
    [InlineData("[]")]
    [InlineData("null")]
    [InlineData("{}")]
    public void What_is_no_content_is_refused(string text) => Assert.Throws<FormatException>(() => GameContent.Parse(text));

    [Fact]
    public void The_first_items_are_the_materials_of_the_planet()
    {
        foreach (var material in Enum.GetValues<Material>())
            Assert.Equal(material.ToString().ToLowerInvariant(), GameContent.Standard.Find(material)?.Name);
        Assert.Equal(Inventory.MaterialCount, GameContent.Standard.Items.Count(kind => kind.Item.IsMaterial));
        Assert.Equal(Item.MaterialsMax, MaterialAmounts.MaterialsMax);
    }

    [Fact]
    public void Everything_can_be_learned_and_made()
    {
        var content = GameContent.Standard;
        Assert.All(content.Items, kind => Assert.True(
            kind.Item.IsMaterial || content.Recipes.Any(recipe => recipe.Gives[kind.Item.Number] > 0), $"Nobody can make a {kind.Name}."));
        Assert.All(content.Technologies, technology => Assert.True(
            content.Recipes.Any(recipe => recipe.Technology == technology), $"{technology.Name} is good for nothing."));
    }
}
