using System.Collections;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;

namespace PlanetarySurvival.Testing;

/// <summary>Lists a service's settings as "name | default | range", from its options classes and from <c>docs/configuration.md</c>.</summary>
public static class SettingsPage
{
    /// <summary>The settings of the options classes in a service and in the libraries of this solution that it references.</summary>
    public static IEnumerable<string> InCode(Assembly service) => (
        from assembly in service.GetReferencedAssemblies().Where(IsOurs).Select(Assembly.Load).Append(service)
        from type in assembly.GetTypes()
        where type.Name.EndsWith("Options", StringComparison.Ordinal)
        let section = type.GetField("Section")?.GetRawConstantValue()
        where section is not null
        let defaults = Activator.CreateInstance(type)
        from property in type.GetProperties()
        where property.CanWrite || property.PropertyType.IsAssignableTo(typeof(IList<string>))
        select $"{section}:{property.Name} | {Text(property.GetValue(defaults))} | {Text(property.GetCustomAttribute<RangeAttribute>())}")
        .Order();

    /// <summary>The rows under "All services" and under each heading that names the service.</summary>
    public static IEnumerable<string> OnPage(string service) => (
        from part in File.ReadAllText(SourceRoot.Find("docs", "configuration.md")).Split("\n## ").Skip(1)
        let lines = part.Split('\n')
        where lines[0] == "All services" || lines[0].Contains(service, StringComparison.OrdinalIgnoreCase)
        from line in lines
        where line.StartsWith("| `", StringComparison.Ordinal)
        select string.Join(" | ", line.Replace("`", "", StringComparison.Ordinal).Split('|', StringSplitOptions.TrimEntries)[1..4]))
        .Order();

    private static bool IsOurs(AssemblyName name) => name.Name!.StartsWith("PlanetarySurvival.", StringComparison.Ordinal);

    private static string Text(object? value) => value switch
    {
        null => "",
        RangeAttribute { Maximum: >= (double)long.MaxValue } range => $"{Text(range.Minimum)} or more",
        RangeAttribute range => $"{Text(range.Minimum)} to {Text(range.Maximum)}",
        bool flag => flag ? "true" : "false",
        IEnumerable list and not string => string.Join(',', list.Cast<object>()),
        TimeSpan { Milliseconds: > 0 } time => time.ToString(@"hh\:mm\:ss\.fff", CultureInfo.InvariantCulture),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}
