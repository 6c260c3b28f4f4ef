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

    [Fact]
    public void The_manifest_of_2_0_is_read_with_its_pieces_plants_and_streams()
    {
        var read = GameManifest.Read(File.ReadAllText(Fixtures.PathOf("3f13dab5", "Survival.manifest.json")));

        Assert.Equal(["crawler", "outcrop"], read.ClientTypes.Select(type => type.Name));
        Assert.Subset(GameDefinition.Of<Samples.Survival>().ClientSchema.ToHashSet(), read.ClientSchema.ToHashSet());
        Assert.Contains(read.ClientLayouts, layout => layout is { Name: nameof(Samples.Outcrop), Size: 2 });
        var wood = read.Content.ItemNamed("wood").Id;
        Assert.Equal(
            ["foundation 6 1", "floor 3 1", "wall 4 1", "doorway 4 3", "window 4 4", "stairs 4 10", "roof 3 3"],
            read.Content.Pieces.Select(kind => $"{kind.Name} {kind.Cost[wood]} {kind.Boxes.Count}"));
        Assert.Equal([("pine", 24u)], read.Content.Plants.Select(kind => (kind.Name, kind.Gives[wood])));
        Assert.Equal(["1: 2000 B/s, 30 m, 4"], read.Streams.Select(one => $"{one.Number}: {one.BytesPerSecond} B/s, {one.Metres} m, {one.Nearest}"));
    }

    private static IEnumerable<string> TypesOf(GameDefinition game) =>
        from type in game.ClientTypes.Append(game.Players)
            .Concat(game.Content.Structures.Select(kind => game.StructureOf(kind.Item.Number)))
        where type is not null
        select $"{type.Name} {type.Shape} {string.Join(' ', type.Components.Where(one => one.Seen != Seen.Never).Select(one => one.Name))}";
}
