using System.Globalization;
using PlanetarySurvival.Contracts.Protocol;
using Spectre.Console;

namespace PlanetarySurvival.Ops;

/// <summary>What tables are made of.</summary>
internal static class Cells
{
    public static Table New(params string[] columns)
    {
        var table = new Table().Border(TableBorder.Rounded);
        foreach (var column in columns)
            table.AddColumn(new TableColumn(new Text(column, new Style(decoration: Decoration.Bold))).NoWrap());
        return table;
    }

    public static Text Number(ulong value, bool warn = false) =>
        new Text(value.ToString(CultureInfo.InvariantCulture), warn ? new Style(Color.Yellow) : Style.Plain).RightJustified();

    // Names come from elsewhere: whatever a terminal would take for a command is not printed.
    public static Text Word(string? word, string absent = "", Color? absentColor = null, Color? color = null) =>
        string.IsNullOrEmpty(word)
            ? new Text(absent, new Style(absentColor ?? Color.Default))
            : new Text(string.Concat(Printable(word).Take(160)), new Style(color ?? Color.Default));

    /// <summary>Like <see cref="Word"/>, but never cut off.</summary>
    public static Text Sentence(string text, Color color) => new(Printable(text), new Style(color));

    public static string Printable(string text) => string.Concat(text.Where(c => !PlayerText.IsForbidden(c)));
}
