using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Finds state that a game keeps outside components: in static fields, in its own object, or in variables that its handlers capture. Each
/// server would have its own copy, and lose it in a crash.
/// </summary>
internal sealed class HiddenState
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
    private const int DepthMax = 4;
    private const int ElementsMax = 10_000;

    private readonly (FieldInfo Field, object? Owner, string Value)[] _before;

    /// <summary>Notes the values before a run.</summary>
    public HiddenState(GameDefinition game)
    {
        var owners = game.Code.Select(code => code is Delegate handler ? handler.Target : code).OfType<object>().Distinct();
        var captured = owners.SelectMany(owner => FieldsOf(owner.GetType()).Select(field => (field, (object?)owner)));
        var statics = TypesOf(game).SelectMany(type => type.GetFields(Declared | BindingFlags.Static))
            .Select(field => (field, (object?)null));
        _before =
        [
            .. from found in statics.Concat(captured)
               where !found.field.IsLiteral && !found.field.FieldType.IsSubclassOf(typeof(Delegate))
               select (found.field, found.Item2, Describe(found.field.GetValue(found.Item2), DepthMax)),
        ];
    }

    /// <summary>After the run: says what to change for each field that has changed, or that is static and can be assigned.</summary>
    public IEnumerable<string> Findings() =>
        from one in _before
        where one.Field is { IsStatic: true, IsInitOnly: false } || Describe(one.Field.GetValue(one.Owner), DepthMax) != one.Value
        select $"{NameOf(one.Field)} holds state outside components. Each server has its own copy, and loses it in a crash. " +
            "Move it into a component, or make it a constant.";

    // An assembly that also holds tests has unrelated state, so only the classes with the game's handlers are searched there.
    private static IEnumerable<Type> TypesOf(GameDefinition game)
    {
        var roots = game.Code.Select(code => Outermost(code is Delegate handler ? handler.Method.DeclaringType : code.GetType()))
            .ToHashSet();
        var simulator = typeof(HiddenState).Assembly.GetName().Name;
        return
            from assembly in roots.OfType<Type>().Select(type => type.Assembly).Distinct()
            let hasTests = assembly.GetReferencedAssemblies().Any(reference => reference.Name == simulator)
            from type in assembly.GetTypes()
            where !type.ContainsGenericParameters && !type.Name.StartsWith('<') && !Outermost(type)!.Name.StartsWith('<')
            where hasTests ? roots.Contains(Outermost(type)) : !IsInstrumentation(type)
            select type;
    }

    // Coverage tools add counters to an assembly.
    private static bool IsInstrumentation(Type type) => type.Namespace?.Contains(".Instrumentation", StringComparison.Ordinal) == true;

    private static Type? Outermost(Type? type) => type?.DeclaringType is { } outer ? Outermost(outer) : type;

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(Declared | BindingFlags.Instance).Concat(FieldsOf(type.BaseType));

    private static string NameOf(FieldInfo field) => field.DeclaringType!.Name.StartsWith('<')
        ? $"The captured variable {field.Name} in {Outermost(field.DeclaringType)!.Name}"
        : $"{field.DeclaringType.Name}.{field.Name.Split('>')[0].TrimStart('<')}";

    // These fill caches when they are only read. Others, such as a StringBuilder or a Random, do hold state.
    private static bool HasOnlyCaches(object value) =>
        value is Regex or Encoding or CompositeFormat or CompareInfo or TextInfo or IFormatProvider or StringComparer or Uri
            or TimeZoneInfo or JsonSerializerOptions or JsonSerializerContext or JsonDocument ||
        value.GetType() is { Namespace: "System", Name: "Lazy`1" };

    // The mesh's own objects may fill caches too.
    private static string Describe(object? value, int depth) => value switch
    {
        null => "null",
        IConvertible or ShortText => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        Delegate or MemberInfo or Pointer or GameContent or GameBuilder or EntityType or GameDefinition => "",
        _ when depth == 0 || HasOnlyCaches(value) => "",
        IEnumerable all => $"[{string.Join(',', all.Cast<object?>().Take(ElementsMax).Select(one => Describe(one, depth - 1)))}]",
        _ => $"({string.Join(',', FieldsOf(value.GetType()).Select(field => Describe(field.GetValue(value), depth - 1)))})",
    };
}
