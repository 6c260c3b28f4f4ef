using PlanetarySurvival.Game;
using PlanetarySurvival.Native.Manifests;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Native.Tests;

public sealed class ManifestTests
{
    public static TheoryData<Type> Games => [typeof(Samples.Survival), typeof(Samples.Cookbook.CookbookGame)];

    [Theory]
    [MemberData(nameof(Games))]
    public void A_game_read_from_its_manifest_is_the_same_to_a_client(Type type)
    {
        var game = new GameDefinition((IGame)Activator.CreateInstance(type)!);

        var read = GameManifest.Read(GameManifest.Of(game).ToJson());

        Assert.Equal(game.ClientSchema.Order(), read.ClientSchema.Order());
        Assert.Equal(game.ClientLayouts.Select(one => (one.Name, one.Seen, one.Size)).Order(),
            read.ClientLayouts.Select(one => (one.Name, one.Seen, one.Size)).Order());
        Assert.Equal(TypesOf(game), TypesOf(read));
        Assert.Equal(game.PlayersAddresses.Select(one => one.Addresses), read.PlayersAddresses.Select(one => one.Addresses));
        Assert.Equal(game.Content.Recipes, read.Content.Recipes);
        Assert.Equal(game.Content.Structures.Select(kind => (kind.Shape, kind.Cost)),
            read.Content.Structures.Select(kind => (kind.Shape, kind.Cost)));
        Assert.Equal(game.Content.Pieces.SelectMany(kind => kind.Boxes), read.Content.Pieces.SelectMany(kind => kind.Boxes));
        Assert.Equal(game.Content.Plants.SelectMany(kind => kind.Boxes), read.Content.Plants.SelectMany(kind => kind.Boxes));
    }

    [Fact]
    public void The_manifest_of_a_released_game_is_read_whole()
    {
        var released = File.ReadAllText(Fixtures.PathOf("29ded457", "Survival.manifest.json"));

        var read = GameManifest.Read(released);

        var game = GameDefinition.Of<Samples.Survival>();
        Assert.Equal(["crawler"], read.ClientTypes.Select(type => type.Name));
        Assert.Subset(game.ClientSchema.ToHashSet(), read.ClientSchema.ToHashSet());
        Assert.Contains(read.ClientLayouts, layout => layout.Name == nameof(Samples.Door));
        Assert.Contains(read.Content.Items, item => item.Name == "spear");
    }

    private static IEnumerable<string> TypesOf(GameDefinition game) =>
        from type in game.ClientTypes.Append(game.Players)
            .Concat(game.Content.Structures.Select(kind => game.StructureOf(kind.Item.Number)))
        where type is not null
        select $"{type.Name} {type.Shape} {string.Join(' ', type.Components.Where(one => one.Seen != Seen.Never).Select(one => one.Name))}";
}
