using PlanetarySurvival.Game;
using PlanetarySurvival.Native.Manifests;
using static PlanetarySurvival.Ops.Exporting.GameCode;

namespace PlanetarySurvival.Ops.Exporting;

/// <summary>A game's numbers and structs for C and C++.</summary>
internal static class CHeader
{
    // Keywords of C and C++ that a field's name could turn into, and lower-case macros of common headers.
    private static readonly string[] Reserved = """
        alignas alignof and and_eq asm auto bitand bitor bool break case catch char class co_await co_return co_yield compl concept const
        const_cast consteval constexpr constinit continue decltype default delete do double dynamic_cast else enum explicit export extern
        false float for friend goto if inline int long mutable namespace new noexcept not not_eq nullptr operator or or_eq private
        protected public register reinterpret_cast requires restrict return short signed sizeof static static_assert static_cast struct
        switch template this thread_local throw true try typedef typeid typename typeof union unsigned using virtual void volatile while
        xor xor_eq errno far interface linux near small stderr stdin stdout unix
        """.Split((char[])[' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

    public static string Of(GameCode code)
    {
        var names = new Identifiers(Snake);
        var guard = Constant("Manifest H");
        List<string> lines = [$"/* {Notice} */", $"#ifndef {guard}", $"#define {guard}", "", "#include <stdint.h>"];
        foreach (var (kind, entries) in code.Numbers.Where(numbers => numbers.Entries.Any()))
            lines.AddRange(["", "enum {", .. entries.Select(entry => $"    {Constant($"{kind} {entry.Name}")} = {entry.Number},"), "};"]);

        lines.AddRange(["", "#pragma pack(push, 1)"]);
        foreach (var (role, one) in code.Structs)
        {
            var type = names.Take($"{code.Name} {one.Name}", "game");
            var fields = new Identifiers(Snake, Reserved);
            lines.AddRange(["", $"enum {{ {Constant($"{role} {one.Name}")} = {one.Number} }};", $"typedef struct {type} {{"]);
            lines.AddRange(one.Fields.Select(field => $"    {Declare(field, fields.Take(field.Name, "field"))};"));
            lines.AddRange(one.Fields is [] ? ["    uint8_t unused;", $"}} {type};"] : [$"}} {type};"]);
            lines.AddRange(one.Fields.SelectMany(field => MembersOf(field).Select(
                member => $"#define {Constant($"{one.Name} {field.Name} {member.Name}")} ({member.Value})")));
        }

        return string.Join('\n', [.. lines, "", "#pragma pack(pop)", "", "#endif", ""]);

        string Constant(string name) => names.Take($"{code.Name} {name}", "game").ToUpperInvariant();
    }

    private static string Declare(ManifestField field, string name) => field.Type switch
    {
        "Text" => $"char {name}[{ShortText.BytesMax}] /* UTF-8, padded with zeros: a full one has none at its end */",
        "Boolean" => $"uint8_t {name} /* 0 or 1 */",
        "Byte" => $"uint8_t {name}",
        "SByte" => $"int8_t {name}",
        "Char" => $"uint16_t {name}",
        "Single" => $"float {name}",
        "Double" => $"double {name}",
        _ => $"{field.Type.ToLowerInvariant()}_t {name}",
    };
}
