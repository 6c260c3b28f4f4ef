using System.CommandLine;
using System.Text.Json;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace PlanetarySurvival.Ops;

/// <summary>How commands show what they found: tables for people, JSON for programs.</summary>
internal static class Showing
{
    private const int WidthMax = 10_000;

    /// <summary>Each command that shows something has it.</summary>
    public static Option<bool> Json { get; } = new("--json") { Description = "Prints JSON instead of tables." };

    public static void Show<T>(this IAnsiConsole output, ParseResult parsed, T value, Func<T, IRenderable> table)
    {
        if (parsed.GetValue(Json))
            output.Say(JsonSerializer.Serialize(value, OpsJson.Options));
        else
            output.Show(table(value));
    }

    public static void Show(this IAnsiConsole output, IRenderable table)
    {
        // A table that is squeezed into a narrow terminal, or into the 80 columns assumed for a pipe, loses or splits its values.
        output.Profile.Width = WidthMax;
        output.Write(table);
    }
}
