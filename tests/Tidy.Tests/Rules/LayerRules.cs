using System.Text.RegularExpressions;
using PlanetarySurvival.Tidy.Tests.Sources;

namespace PlanetarySurvival.Tidy.Tests.Rules;

/// <summary>The folders of a project depend on each other in one direction, and a table's SQL is in one project.</summary>
public static partial class LayerRules
{
    // In these projects each folder is a namespace, and the files at the root form no cycle either.
    private static readonly string[] LayeredProjects = ["PlanetarySurvival.Simulation", "GameServer", "MeshCoordinator", "Gateway"];

    private static readonly string[] UncheckedProjects = ["tests", "samples"];

    // History, diagnostics, checks at start, and polls that write nothing of the world.
    private static readonly string[] NeedNoIsolation =
    [
        "ContentUsage", "DatabaseClock", "DatabaseReadiness", "DirectiveTables", "OwnerStore", "ParcelTable", "RadiusCheck",
        "RemovalOrders", "RevisionMirror", "StandbyCheck", "TransferLog",
    ];

    /// <summary>A node is a project's top-level folder with its subfolders, or a file at its root.</summary>
    public static IEnumerable<Problem> FolderCycles(SourceTree tree)
    {
        foreach (var project in tree.CSharp.GroupBy(file => file.Parts[0]).Where(project => !UncheckedProjects.Contains(project.Key)))
        {
            var nodes = project.ToLookup(file => file.Parts[1]);
            var root = "PlanetarySurvival." + project.Key.Split('.')[^1];
            var isLayered = LayeredProjects.Contains(project.Key);
            var mentions = nodes.ToDictionary(node => node.Key, node => MentionOf($"{root}.{node.Key}", node, project));
            var uses = nodes.ToDictionary(
                node => node.Key, node => mentions.Keys.Where(other => other != node.Key && Uses(node, mentions[other])).ToArray());
            foreach (var node in nodes.Where(node => isLayered && IsFolder(node.Key)))
            {
                foreach (var file in node.Where(file => !Declares(file, $"{root}.{node.Key}")))
                    yield return new(file.Path, 1, $"The namespace must be {root}.{node.Key}.");
            }

            var cycles = uses.Keys.Where(node => isLayered || IsFolder(node)).Select(node => CycleThrough(node, uses)).OfType<string[]>();
            if (cycles.MinBy(cycle => cycle.Length) is { } shortest)
                yield return new(project.Key, 1, $"These folders form a cycle: {string.Join(" -> ", shortest)}.");
        }
    }

    /// <summary>The table in Simulation's README lists each folder, after those that it uses.</summary>
    public static IEnumerable<Problem> SimulationFolderOrder(SourceTree tree)
    {
        const string project = "PlanetarySurvival.Simulation";
        var readme = tree.Files.Single(file => file.Parts is [project, "README.md"]);
        var order = FolderRow().Matches(readme.Text).Select(row => row.Groups[1].Value).ToList();
        foreach (var file in tree.CSharp.Where(file => file.Parts is [project, _, _, ..]))
        {
            var position = order.IndexOf(file.Parts[1]);
            if (position < 0)
                yield return new(file.Path, 1, $"The README does not list {file.Parts[1]}.");
            else if (order[(position + 1)..].Find(later => file.Text.Contains($"using {project}.{later};")) is { } used)
                yield return new(file.Path, 1, $"{file.Parts[1]} uses {used}, which the README lists later.");
        }
    }

    public static IEnumerable<Problem> SharedTables(SourceTree tree) =>
        from file in tree.CSharp
        where !file.Path.StartsWith("tests/", StringComparison.Ordinal)
        from match in TableInStatement().Matches(file.Text)
        group (File: file, match.Index, Project: file.Parts[0]) by match.Groups["table"].Value into table
        where table.DistinctBy(use => use.Project).Count() > 1
        from use in table
        where use.Project != "PlanetarySurvival.Storage"
        select new Problem(use.File.Path, use.File.LineAt(use.Index), $"Several projects use {table.Key}: move its SQL to PlanetarySurvival.Storage/Tables.");

    /// <summary>On PostgreSQL, a statement outside a SERIALIZABLE transaction is not ordered against the fences.</summary>
    public static IEnumerable<Problem> ImplicitTransactions(SourceTree tree) =>
        from file in tree.CSharp
        where LayeredProjects.Contains(file.Parts[0]) && !NeedNoIsolation.Contains(Path.GetFileNameWithoutExtension(file.Path))
        from match in ImplicitStatement().Matches(file.Text)
        select new Problem(file.Path, file.LineAt(match.Index), "Use RunSerializableAsync, ReadRowsAsync or ChangeRowsAsync.");

    /// <summary>
    /// Code can reach a folder that is exactly one namespace only by a using directive or a qualified name. Of any other node, each mention
    /// of a type or an extension method counts, unless it declares or assigns a member of that name.
    /// </summary>
    private static Regex MentionOf(string space, IGrouping<string, SourceFile> node, IEnumerable<SourceFile> project)
    {
        var types = Names(TopLevelType());
        return new Regex(project.Where(file => Declares(file, space)).SequenceEqual(node)
            ? $@"\b{Regex.Escape(space)}\b|\b{node.Key}\.(?:{types})\b"
            : $@"(?:(?<![\w.]|\bu?long |\w\? )|\b(?:{Names(NamespaceEnd())})\.)(?:{types})\b(?! = | {{ get)|\.(?:{Names(ExtensionMethod())})[(<]");

        string Names(Regex declaration) => string.Join('|', NamesIn(node, declaration).Distinct().Append("(?!)"));
    }

    private static bool IsFolder(string node) => !node.EndsWith(".cs", StringComparison.Ordinal);

    private static bool Declares(SourceFile file, string space) => file.Text.Contains($"namespace {space};", StringComparison.Ordinal);

    // A node's own type hides another of the same name.
    private static bool Uses(IEnumerable<SourceFile> files, Regex mention) => files
        .SelectMany(file => mention.Matches(string.Join('\n', file.CodeLines)))
        .Any(match => !NamesIn(files, TopLevelType()).Contains(match.Value));

    private static IEnumerable<string> NamesIn(IEnumerable<SourceFile> files, Regex declaration) =>
        files.SelectMany(file => declaration.Matches(file.Text)).Select(match => match.Groups[1].Value);

    /// <summary>A shortest cycle through a node, by breadth-first search; null if there is none.</summary>
    private static string[]? CycleThrough(string start, Dictionary<string, string[]> uses)
    {
        var (paths, seen) = (new Queue<string[]>([[start]]), new HashSet<string>());
        while (paths.TryDequeue(out var path))
        {
            if (uses[path[^1]].Contains(start))
                return [.. path, start];
            foreach (var next in uses[path[^1]].Where(seen.Add))
                paths.Enqueue([.. path, next]);
        }

        return null;
    }

    [GeneratedRegex(@"^(?:[a-z]+ )*(?:class|struct|interface|enum|record) ([A-Z]\w*)", RegexOptions.Multiline)]
    private static partial Regex TopLevelType();

    [GeneratedRegex(@"^namespace (?:\w+\.)*(\w+)", RegexOptions.Multiline)]
    private static partial Regex NamespaceEnd();

    [GeneratedRegex(@"\b(?:public|internal) static [^=\n]*? (\w+)(?:<\w+(?:, \w+)*>)?\(\s*this ")]
    private static partial Regex ExtensionMethod();

    [GeneratedRegex(@"\b(?:FROM|INTO|UPDATE|JOIN)\s+(?:public\.)?(?<table>[a-z_]+)\b(?![.(])")]
    private static partial Regex TableInStatement();

    [GeneratedRegex(@"[dD]atabase\.(Command|CreateCommand|CreateBatch|OpenConnectionAsync)\(")]
    private static partial Regex ImplicitStatement();

    [GeneratedRegex(@"^\| `(\w+)` \|", RegexOptions.Multiline)]
    private static partial Regex FolderRow();
}
