using System.Text;
using System.Text.RegularExpressions;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Mesh_Tests.Games;

public sealed class HiddenStateTests
{
    [Fact]
    public void Caches_inside_a_library_object_are_not_state_but_its_contents_are()
    {
        var state = new HiddenState(GameDefinition.Of<NamingGame>());

        NamingGame.History.Append(NamingGame.Name.Replace("north", NamingGame.Table.Value[0]));

        Assert.Equal(["NamingGame.History"], state.Findings().Select(finding => finding.Split(' ')[0]));
    }

    private sealed class NamingGame : IGame
    {
        public static readonly Regex Name = new("^[a-z]+$");
        public static readonly Lazy<string[]> Table = new(() => ["south"]);
        public static readonly StringBuilder History = new();

        public void Define(GameBuilder game) => game.OnLoggedIn(c => c.Log(Table.Value[0]));
    }
}
