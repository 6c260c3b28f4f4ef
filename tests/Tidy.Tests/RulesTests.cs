using PlanetarySurvival.Tidy.Tests.Rules;
using PlanetarySurvival.Tidy.Tests.Sources;

namespace PlanetarySurvival.Tidy.Tests;

/// <summary>Each rule finds a breach of it, at its line, and lets pass what only looks like one.</summary>
public class RulesTests
{
    [Fact]
    public void The_tree_is_the_whole_repository()
    {
        Assert.True(SourceTree.Repository.Projects.Count() >= 20);
        Assert.Contains(SourceTree.Repository.CSharp, file => file.Path == "libraries/PlanetarySurvival.World/Planet.cs");
        Assert.DoesNotContain(SourceTree.Repository.Files, file => file.Path.Contains("/obj/"));
    }

    [Fact]
    public void A_program_that_uses_another_is_found() => AssertFound(
        ProjectRules.References,
        "Gateway/Gateway.csproj:2: Gateway must not use GameServer.",
        ("Gateway/Gateway.csproj", "<Project><ItemGroup>\n<ProjectReference Include=\"../GameServer/GameServer.csproj\" />\n</ItemGroup></Project>"),
        ("GameServer/GameServer.csproj", "<Project><ProjectReference Include=\"..\\PlanetarySurvival.Gossip\\PlanetarySurvival.Gossip.csproj\" /></Project>"),
        ("tests/Any.Tests/Any.Tests.csproj", "<Project><ProjectReference Include=\"../../Gateway/Gateway.csproj\" /></Project>"));

    [Fact]
    public void A_time_limit_in_a_test_is_found() => AssertFound(
        CodeRules.TimeLimitsInTests, "tests/A.Tests/A.cs:2: A test's only time limit is Wait.Limit.",
        ("tests/A.Tests/A.cs", "await a.WaitAsync(Wait.Limit);\nawait a.WaitAsync(TimeSpan.FromSeconds(5));"),
        ("A/A.cs", "await a.WaitAsync(TimeSpan.FromSeconds(5));"));

    [Fact]
    public void An_unsorted_using_directive_is_found() => AssertFound(
        CodeRules.UsingOrder, "A.cs:3: The using directive is out of order.", ("A.cs", "using System.IO;\nusing B;\nusing a.C;\nusing static A;"));

    [Fact]
    public void A_project_without_a_place_in_the_table_is_found() => AssertFound(
        ProjectRules.References, "New/New.csproj:1: New is not in the table of who may use whom (ProjectRules.MayUse).", ("New/New.csproj", "<Project />"));

    [Fact]
    public void A_reference_that_the_documented_graph_lacks_is_found() => AssertFound(
        ProjectRules.DocumentedGraph,
        "docs/architecture.md:1: The project graph lacks: B -> C",
        ("docs/architecture.md", "A  -> B\n"),
        ("A/A.csproj", "<Project><ProjectReference Include=\"../B/B.csproj\" /></Project>"),
        ("B/B.csproj", "<Project><ProjectReference Include=\"../C/PlanetarySurvival.C.csproj\" /></Project>"));

    [Fact]
    public void A_project_outside_the_solution_is_found() => AssertFound(
        ProjectRules.Solution,
        "B/B.csproj:1: The project is not in PlanetarySurvival.sln: dotnet sln add it.",
        ("PlanetarySurvival.sln", "Project(\"{1}\") = \"A\", \"A\\A.csproj\", \"{2}\"\nEndProject\n"),
        ("A/A.csproj", "<Project />"),
        ("B/B.csproj", "<Project />"));

    [Fact]
    public void A_package_that_neither_lists_its_API_nor_disclaims_it_is_found() => AssertFound(
        ProjectRules.PublicApis,
        "B/B.csproj:1: A package has either a PublicAPI.Shipped.txt or \"It has no stable API.\" in its description.",
        ("deploy/Packages.slnf", """{ "solution": { "projects": ["A\\A.csproj", "B\\B.csproj", "C\\C.csproj"] } }"""),
        ("A/A.csproj", "<Project />"),
        ("A/PublicAPI.Shipped.txt", ""),
        ("B/B.csproj", "<Project />"),
        ("C/C.csproj", "<Project><PropertyGroup><Description>It has no stable API.</Description></PropertyGroup></Project>"));

    [Fact]
    public void A_solution_that_names_what_is_gone_is_found() => AssertFound(
        ProjectRules.Solution,
        "PlanetarySurvival.sln:2: A/A.csproj does not exist.",
        ("PlanetarySurvival.sln", "\nProject(\"{1}\") = \"A\", \"A\\A.csproj\", \"{2}\"\nEndProject\n"));

    [Theory]
    [InlineData("<PackageReference Include=\"X\" Version=\"1\" />")]
    [InlineData("<PackageReference Include=\"X\" VersionOverride=\"1\" />")]
    [InlineData("<PackageVersion Include=\"X\" Version=\"1\" />")]
    public void A_version_in_a_project_is_found(string element) => AssertFound(
        ProjectRules.Versions,
        "A/A.csproj:2: The version of X belongs into Directory.Packages.props.",
        ("A/A.csproj", $"<Project>\n{element}<PackageReference Include=\"Y\" /></Project>"),
        ("Directory.Packages.props", "<Project><PackageVersion Include=\"X\" Version=\"1\" /></Project>"));

    [Fact]
    public void A_package_of_Contracts_is_found() => AssertFound(
        ProjectRules.ContractsPackages,
        "PlanetarySurvival.Contracts/PlanetarySurvival.Contracts.csproj:1: Contracts has no packages: every game client carries it.",
        ("PlanetarySurvival.Contracts/PlanetarySurvival.Contracts.csproj", "<Project><PackageReference Include=\"X\" /></Project>"));

    [Theory]
    [InlineData("Services")]
    [InlineData("Models")]
    [InlineData("Helpers")]
    [InlineData("Interfaces")]
    [InlineData("Extensions")]
    [InlineData("Utils")]
    public void A_folder_of_a_kind_of_code_is_found(string folder) => AssertFound(
        NameRules.Folders,
        $"Gateway/{folder}:1: A folder is a concept of the game or the mesh, not a kind of code.",
        ($"Gateway/{folder}/Deep/A.cs", ""),
        ("Gateway/ServicesOfTheHouse/B.cs", ""));

    [Theory]
    [InlineData("class RegionManager")]
    [InlineData("static class MathHelper")]
    [InlineData("static class StringUtils")]
    [InlineData("interface IPlayerData")]
    [InlineData("readonly record struct ServerInfo(int A)")]
    [InlineData("enum UserData")]
    public void A_name_that_says_nothing_is_found(string declaration)
    {
        var text = $"// class OtherManager\n{declaration}\n{{ }}\nclass Database {{ string s = \"class XData\"; }}";
        var problem = Assert.Single(NameRules.Types(SourceTree.Of(("A.cs", text))));
        Assert.Equal(2, problem.Line);
    }

    [Fact]
    public void Options_without_a_section_are_found() => AssertFound(
        NameRules.OptionsSections,
        "Gateway/B.cs:2: BOptions names no Section.",
        ("Gateway/A.cs", "class AOptions { public const string Section = \"A\"; }"),
        ("Gateway/B.cs", "\nclass BOptions { public const string Other = \"Section\"; }"));

    [Theory]
    [InlineData("// TODO: more")]
    [InlineData("throw new NotImplementedException();")]
    [InlineData("/* FIXME */")]
    public void What_is_unfinished_is_found(string line) =>
        Assert.Equal(2, Assert.Single(CodeRules.Unfinished(SourceTree.Of(("A.cs", $"var todos = 1;\n{line}\n")))).Line);

    [Theory]
    [InlineData("catch { }")]
    [InlineData("catch\n{\n}")]
    [InlineData("catch (Exception) { }")]
    [InlineData("catch (IOException e) when (e.HResult > 0) { }")]
    [InlineData("catch { /* never mind */ }")]
    [InlineData("catch { // never mind\n}")]
    public void A_swallowed_exception_is_found(string code) =>
        Assert.Equal(2, Assert.Single(CodeRules.EmptyCatches(SourceTree.Of(("A.cs", $"try {{ }}\n{code}\n")))).Line);

    [Theory]
    [InlineData("catch (IOException) { count++; }")]
    [InlineData("catch (OperationCanceledException)\n{\n    // Stopping is not an error.\n}")]
    [InlineData("var s = \"catch { }\";")]
    [InlineData("// catch { }")]
    public void A_handled_exception_is_not_found(string code) => Assert.Empty(CodeRules.EmptyCatches(SourceTree.Of(("A.cs", code))));

    [Theory]
    [InlineData("RandomAccess.FlushToDisk(handle);")]
    [InlineData("file.Flush(flushToDisk: true);")]
    [InlineData("file.Flush(true);")]
    public void An_unchecked_flush_is_found(string code) => Assert.Single(CodeRules.UncheckedFlushes(SourceTree.Of(("A.cs", code))));

    [Theory]
    [InlineData("using PlanetarySurvival.Gateway.A;", "A -> B -> C -> A")]
    [InlineData("var first = new A.First();", "A -> B -> C -> A")]
    [InlineData("var root = new Root();", "A -> B -> C -> Root.cs -> A")]
    public void A_cycle_of_folders_is_found(string use, string cycle) => AssertFound(
        LayerRules.FolderCycles,
        $"Gateway:1: These folders form a cycle: {cycle}.",
        ("Gateway/A/First.cs", "using PlanetarySurvival.Gateway.B;\nnamespace PlanetarySurvival.Gateway.A;\nclass First;"),
        ("Gateway/B/Inner/Second.cs", "using PlanetarySurvival.Gateway.C;\nnamespace PlanetarySurvival.Gateway.B;\n// A.First"),
        ("Gateway/C/Third.cs", $"namespace PlanetarySurvival.Gateway.C;\n{use}"),
        ("Gateway/Root.cs", "using PlanetarySurvival.Gateway.A;\ninternal sealed class Root;"));

    [Theory]
    [InlineData("First first;", true)]
    [InlineData("Shared.First first;", true)]
    [InlineData("var twice = 1.Twice();", true)]
    [InlineData("enum Order { First = 1 }", false)]
    [InlineData("int First { get; } = list.First();", false)]
    public void A_cycle_is_found_between_folders_that_share_a_namespace(string code, bool isUse) => Assert.Equal(
        isUse ? 1 : 0,
        LayerRules.FolderCycles(SourceTree.Of(
            ("libraries/Any/A/First.cs", "namespace Any.Shared;\nclass First : Second { public static int Twice(this int x) => 2 * x; }"),
            ("libraries/Any/B/Second.cs", $"namespace Any.Shared;\nclass Second {{ {code} }}"))).Count());

    [Fact]
    public void A_namespace_that_would_hide_a_cycle_is_found() => AssertFound(
        LayerRules.FolderCycles,
        "Gateway/A/First.cs:1: The namespace must be PlanetarySurvival.Gateway.A.",
        ("Gateway/A/First.cs", "namespace PlanetarySurvival.Gateway;"));

    [Theory]
    [InlineData("| `Mesh` |\n| `Chat` |", "Mesh uses Chat, which the README lists later.")]
    [InlineData("| `Chat` |", "The README does not list Mesh.")]
    public void A_folder_of_Simulation_out_of_order_is_found(string table, string problem) => AssertFound(
        LayerRules.SimulationFolderOrder,
        $"libraries/PlanetarySurvival.Simulation/Mesh/A.cs:1: {problem}",
        ("libraries/PlanetarySurvival.Simulation/README.md", table),
        ("libraries/PlanetarySurvival.Simulation/Mesh/A.cs", "using PlanetarySurvival.Simulation.Chat;"));

    [Fact]
    public void SQL_of_a_shared_table_outside_Storage_is_found() => AssertFound(
        LayerRules.SharedTables,
        "Gateway/A.cs:2: Several projects use bans: move its SQL to PlanetarySurvival.Storage/Tables.",
        ("Gateway/A.cs", "\"SELECT 1 FROM audit\"\n\"DELETE FROM bans\""),
        ("libraries/PlanetarySurvival.Storage/B.cs", "\"UPDATE bans SET until = now()\""));

    [Fact]
    public void SQL_outside_a_transaction_is_found() => AssertFound(
        LayerRules.ImplicitTransactions,
        "Gateway/A.cs:2: Use RunSerializableAsync, ReadRowsAsync or ChangeRowsAsync.",
        ("Gateway/A.cs", "connection.Command(sql);\ndatabase.Command(sql);"));

    [Fact]
    public void A_lock_in_deterministic_code_is_found() => AssertFound(
        CodeRules.LocksInDeterministicCode,
        "libraries/PlanetarySurvival.Simulation/A.cs:2: Deterministic code runs on one thread and takes no lock.",
        ("libraries/PlanetarySurvival.Simulation/A.cs", "// lock\nlock (this) { }"),
        ("GameServer/Mesh/B.cs", "lock (this) { }"));

    [Theory]
    [InlineData("[LoggerMessage(LogLevel.Warning, \"EventId = 7, in the text.\")]")]
    [InlineData("[LoggerMessage(Level = LogLevel.Warning, Message = \"Text.\")]")]
    [InlineData("[LoggerMessage(0, LogLevel.Warning, \"Text.\")]")]
    [InlineData("[LoggerMessage]")]
    public void A_log_message_without_an_event_id_is_found(string attribute) => AssertFound(
        CodeRules.LogEventIds,
        "Gateway/A.cs:2: The log message needs an explicit event id.",
        ("Gateway/A.cs", $"// [LoggerMessage]\n{attribute}\n[LoggerMessage(4000, LogLevel.Warning, \"Text.\")]"),
        ("tests/Any.Tests/B.cs", attribute));

    [Fact]
    public void An_event_id_that_is_used_twice_is_found() => AssertFound(
        CodeRules.LogEventIds,
        "Gateway/B.cs:2: Event id 4000 is already used at Gateway/A.cs:1.",
        ("Gateway/A.cs", "[LoggerMessage(\n4000, LogLevel.Warning, \"Text.\")]"),
        ("Gateway/B.cs", "[LoggerMessage(EventId = 4001, Message = \"Text.\")]\n[LoggerMessage(Message = \"Text.\", EventId = 4000)]"));

    [Fact]
    public void A_long_line_is_found() => AssertFound(
        CodeRules.LongLines,
        "A.cs:2: The line has 161 characters; 160 is the most.",
        ("A.cs", new string('a', 160) + "\n" + new string('a', 161)));

    [Fact]
    public void A_tab_is_found() => AssertFound(CodeRules.Tabs, "A.cs:1: There is a tab; indent with spaces.", ("A.cs", "\tvar a = 1;"), ("A.sln", "\t"));

    [Fact]
    public void A_link_to_nowhere_is_found() => AssertFound(
        DocumentRules.Links,
        "docs/a.md:2: ../gone.md does not exist.",
        ("docs/a.md", "[here](b.md#part) [folder](../docs) [web](https://example.org/x)\n[there](../gone.md) [top](../README.md)"),
        ("docs/b.md", ""),
        ("README.md", ""));

    [Fact]
    public void A_link_to_no_heading_is_found() => AssertFound(
        DocumentRules.Anchors, "a.md:1: There is no heading #two.", ("a.md", "[one](#one-and-more) [two](#two)\n## One, and more\n"));

    [Fact]
    public void A_link_to_no_heading_of_another_page_is_found() => AssertFound(
        DocumentRules.Anchors, "a.md:1: There is no heading docs/b.md#two.", ("a.md", "[1](docs/b.md#one) [2](docs/b.md#two)"), ("docs/b.md", "# One"));

    private static void AssertFound(Func<SourceTree, IEnumerable<Problem>> rule, string expected, params (string Path, string Text)[] files) =>
        Assert.Equal(expected, Assert.Single(rule(SourceTree.Of(files))).ToString());
}
