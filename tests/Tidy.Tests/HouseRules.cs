using PlanetarySurvival.Testing;
using PlanetarySurvival.Tidy.Tests.Rules;
using PlanetarySurvival.Tidy.Tests.Sources;

namespace PlanetarySurvival.Tidy.Tests;

/// <summary>
/// The rules that the whole tree keeps. To add one: write a function from a tree to problems in Rules, a line here, and a breach of it in
/// <see cref="RulesTests"/>.
/// </summary>
public class HouseRules
{
    [Fact]
    public void Projects_use_only_what_the_conventions_allow() => AssertKept(ProjectRules.References);

    [Fact]
    public void The_documented_project_graph_is_the_real_one() => AssertKept(ProjectRules.DocumentedGraph);

    [Fact]
    public void Every_project_is_in_the_solution() => AssertKept(ProjectRules.Solution);

    [Fact]
    public void Every_package_lists_its_public_API() => AssertKept(ProjectRules.PublicApis);

    [Fact]
    public void Package_versions_stand_in_one_file() => AssertKept(ProjectRules.Versions);

    [Fact]
    public void Contracts_has_no_packages() => AssertKept(ProjectRules.ContractsPackages);

    [Fact]
    public void Folders_are_concepts() => AssertKept(NameRules.Folders);

    [Fact]
    public void Type_names_say_what_the_type_is() => AssertKept(NameRules.Types);

    [Fact]
    public void Every_options_class_names_its_section() => AssertKept(NameRules.OptionsSections);

    [Fact]
    public void Nothing_is_left_unfinished() => AssertKept(CodeRules.Unfinished);

    [Fact]
    public void No_exception_is_swallowed() => AssertKept(CodeRules.EmptyCatches);

    [Fact]
    public void Every_flush_to_disk_is_checked() => AssertKept(CodeRules.UncheckedFlushes);

    [Fact]
    public void No_test_has_a_time_limit_of_its_own() => AssertKept(CodeRules.TimeLimitsInTests);

    [Fact]
    public void Folders_form_no_cycle() => AssertKept(LayerRules.FolderCycles);

    [Fact]
    public void The_folders_of_Simulation_keep_the_order_of_its_README() => AssertKept(LayerRules.SimulationFolderOrder);

    [Fact]
    public void The_SQL_of_a_shared_table_is_in_Storage() => AssertKept(LayerRules.SharedTables);

    [Fact]
    public void Services_run_their_SQL_in_serializable_transactions() => AssertKept(LayerRules.ImplicitTransactions);

    [Fact]
    public void Deterministic_code_takes_no_lock() => AssertKept(CodeRules.LocksInDeterministicCode);

    [Fact]
    public void Every_log_message_has_its_own_event_id() => AssertKept(CodeRules.LogEventIds);

    [Fact]
    public void Lines_fit_the_screen() => AssertKept(CodeRules.LongLines);

    [Theory]
    [InlineData(".editorconfig", "max_line_length = ")]
    [InlineData("CONTRIBUTING.md", "A line of C# has at most ")]
    public void The_stated_line_limit_is_the_enforced_one(string file, string words) =>
        Assert.Contains($"{words}{CodeRules.LineLengthMax}", File.ReadAllText(Path.Combine(SourceRoot.Find(), file)));

    [Fact]
    public void Nothing_is_indented_by_tabs() => AssertKept(CodeRules.Tabs);

    [Fact]
    public void Using_directives_are_sorted() => AssertKept(CodeRules.UsingOrder);

    [Fact]
    public void Links_in_documents_lead_somewhere() => AssertKept(DocumentRules.Links);

    [Fact]
    public void Links_with_an_anchor_lead_to_a_heading() => AssertKept(DocumentRules.Anchors);

    private static void AssertKept(Func<SourceTree, IEnumerable<Problem>> rule)
    {
        var problems = rule(SourceTree.Repository).ToArray();
        if (problems.Length > 0)
            Assert.Fail(string.Join('\n', problems.Select(problem => problem.ToString())));
    }
}
