using System.Text.RegularExpressions;
using PlanetarySurvival.Tidy.Tests.Sources;

namespace PlanetarySurvival.Tidy.Tests.Rules;

/// <summary>The folders of a project depend on each other in one direction, and a table's SQL is in one project.</summary>
public static partial class LayerRules
{
    private static readonly string[] LayeredProjects = ["PlanetarySurvival.Simulation", "GameServer", "MeshCoordinator", "Gateway"];

    // History, diagnostics, checks at start, and polls that write nothing of the world.
    private static readonly string[] NeedNoIsolation =
    [
        "ContentUsage", "DatabaseClock", "DatabaseReadiness", "DirectiveTables", "OwnerStore", "ParcelTable", "RadiusCheck",
        "RemovalOrders", "RevisionMirror", "StandbyCheck", "TransferLog",
    ];

    /// <summary>
    /// A node is a project's top-level folder with its subfolders, or a file at its root. A folder is a namespace, so code can only reach it by a using
    /// directive or a qualified name. A type at the root is visible everywhere, so any mention counts.
    /// </summary>
    public static IEnumerable<Problem> FolderCycles(SourceTree tree)
    {
        foreach (var project in LayeredProjects)
        {
            var nodes = tree.CSharp.Where(file => file.Parts[0] == project).ToLookup(file => file.Parts[1]);
            var root = "PlanetarySurvival." + project.Split('.')[^1];
            var mentions = nodes.ToDictionary(node => node.Key, node => MentionOf(root, node));
            var uses = nodes.ToDictionary(node => node.Key, node => mentions.Keys.Where(other => other != node.Key && Uses(node, mentions[other])).ToArray());
            foreach (var node in nodes.Where(node => !node.Key.EndsWith(".cs", StringComparison.Ordinal)))
            {
                foreach (var file in node.Where(file => !file.Text.Contains($"namespace {root}.{node.Key};", StringComparison.Ordinal)))
                    yield return new(file.Path, 1, $"The namespace must be {root}.{node.Key}.");
            }

            if (uses.Keys.Select(node => CycleThrough(node, uses)).OfType<string[]>().MinBy(cycle => cycle.Length) is { } shortest)
                yield return new(project, 1, $"These folders form a cycle: {string.Join(" -> ", shortest)}.");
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

    private static Regex MentionOf(string root, IGrouping<string, SourceFile> node)
    {
        var types = string.Join('|', node.SelectMany(file => TopLevelType().Matches(file.Text)).Select(match => match.Groups[1].Value).Append("(?!)"));
        return new Regex(node.Key.EndsWith(".cs", StringComparison.Ordinal)
            ? $@"(?<![\w.])(?:{types})\b"
            : $@"\b{Regex.Escape(root)}\.{node.Key}\b|\b{node.Key}\.(?:{types})\b");
    }

    private static bool Uses(IEnumerable<SourceFile> files, Regex mention) => files.Any(file => mention.IsMatch(string.Join('\n', file.CodeLines)));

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

    [GeneratedRegex(@"\b(?:FROM|INTO|UPDATE|JOIN)\s+(?:public\.)?(?<table>[a-z_]+)\b(?![.(])")]
    private static partial Regex TableInStatement();

    [GeneratedRegex(@"[dD]atabase\.(Command|CreateCommand|CreateBatch|OpenConnectionAsync)\(")]
    private static partial Regex ImplicitStatement();
}
