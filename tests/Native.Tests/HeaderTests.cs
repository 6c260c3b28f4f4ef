using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Native.Tests;

/// <summary>The header, the exports, the Unity package and the SDK say the same.</summary>
public sealed partial class HeaderTests
{
    private static readonly Dictionary<string, string> OtherNames = new()
    {
        ["PlayerView"] = "player",
        ["PlayerAvatar"] = "avatar",
        ["BuiltInAction"] = "action",
        ["MeshHeader"] = "mesh",
        ["TerrainRay"] = "ray",
        ["TerrainHit"] = "hit",
        ["ActionResult"] = "result",
        ["HttpCall"] = "http",
        ["ClientEvent"] = "event",
    };

    [Fact]
    public void Every_function_is_declared_exported_and_imported_with_the_same_number_of_parameters()
    {
        var declared = Library.Functions.Select(one => (one.Key, one.Value.Count(parameter => parameter != "void"))).Order();
        var imported = typeof(Imports).GetMethods(BindingFlags.Public | BindingFlags.Static);

        Assert.Equal(declared, Library.Exported.Select(one => (one.Key, one.Value.GetParameters().Length)).Order());
        Assert.Equal(declared, imported.Select(method => (method.Name, method.GetParameters().Length)).Order());
    }

    [Fact]
    public async Task A_C_compiler_gives_every_field_and_constant_the_place_and_value_that_it_has_in_CSharp()
    {
        Library.Load();
        var header = await File.ReadAllTextAsync(Library.Header);
        var types = typeof(PlanetaryClient).Assembly.GetTypes().Where(type => type is { IsValueType: true, IsNested: false });
        var structs = types.Where(type => !type.IsEnum && type != typeof(Utf8Text) && type != typeof(ShortText)).ToArray();
        string[] constants =
        [
            .. from type in types.Where(type => type.IsEnum)
               from name in Enum.GetNames(type)
               where name != "None" || !type.IsDefined(typeof(FlagsAttribute))
               let prefix = type == typeof(Status) ? "" : type.Name.Replace("Kind", "", StringComparison.Ordinal)
               select $"PS_{Snake(prefix + name).ToUpperInvariant()} == {Enum.Parse(type, name):D}",
        ];
        var fields = structs.SelectMany(type => FactsOf(type, $"ps_{OtherNames.GetValueOrDefault(type.Name) ?? Snake(type.Name)}"));

        await AssertFactsAsync(Library.Header, [.. constants, .. fields, $"PS_ABI_VERSION == {Imports.AbiVersion}"]);
        Assert.Equal(structs.Length, Regex.Count(header, "typedef struct"));
        Assert.Equal(constants.Length + 1, Constant().Matches(header).Select(match => match.Value).Distinct().Count());
    }

    [Theory]
    [InlineData("Cookbook", "cookbook")]
    [InlineData("Game7Seas", "game7_seas")]
    public async Task The_generated_structs_of_C_and_CSharp_have_the_same_size(string game, string prefix)
    {
        Library.Load();
        var facts =
            from type in typeof(HeaderTests).Assembly.GetTypes()
            where type.Namespace == $"{game}Game" && type is { IsValueType: true, IsEnum: false }
            select $"sizeof({prefix}_{Snake(type.Name)}) == {RuntimeHelpers.SizeOf(type.TypeHandle)}";

        await AssertFactsAsync(SourceRoot.Find("tests", "Ops.Tests", "Golden", $"{game}.h"), [.. facts]);
    }

    [Theory]
    [InlineData(typeof(ClientState), typeof(State), 0)]
    [InlineData(typeof(ProblemReason), typeof(Reason), 0)]
    [InlineData(typeof(ActionOutcome), typeof(Outcome), 0)]
    [InlineData(typeof(ActionRefusal), typeof(Refusal), 0)]
    [InlineData(typeof(Contracts.Protocol.ReportOutcome), typeof(Engine.ReportOutcome), 0)]
    [InlineData(typeof(PlayerActionKind), typeof(ActKind), 0)]
    [InlineData(typeof(BodyFlags), typeof(Flag), 0)]
    [InlineData(typeof(BodyShapeKind), typeof(Shape), 0)]
    [InlineData(typeof(GatewayFailure), typeof(Failure), 1)]
    public void A_value_of_the_SDK_has_its_name_in_the_library(Type sdk, Type library, int offset) => Assert.All(
        Enum.GetNames(sdk).Where(name => name != "None"),
        name => Assert.Equal(name, Enum.ToObject(library, Convert.ToInt32(Enum.Parse(sdk, name), null) + offset).ToString()));

    [Fact]
    public void The_Unity_package_has_the_version_of_the_release() => Assert.Contains(
        $"\"version\": \"{typeof(GameClient).Assembly.GetName().Version!.ToString(3)}\"",
        File.ReadAllText(SourceRoot.Find("libraries", "PlanetarySurvival.Unity", "Package", "package.json")));

    [Theory]
    [Trait("Tier", "2")]
    [InlineData("samples/Cpp/walk.cpp")]
    [InlineData("tests/Benchmarks/Clients/native.cpp")]
    [InlineData("tests/platforms/godot/bridge.cpp")]
    public Task The_programs_in_Cpp_compile_without_warnings(string file)
    {
        SystemPart.Require(SystemPart.Find("c++") is not null, "c++");
        SystemPart.Require(!file.StartsWith("samples", StringComparison.Ordinal) || File.Exists("/usr/include/opus/opus.h"), "libopus-dev");
        return ChildProcess.RunAsync(SourceRoot.Find(), [
            "c++", "-std=c++17", "-Wall", "-Wextra", "-Wshadow", "-pedantic", "-Werror", "-fsyntax-only", file,
            "-Ilibraries/PlanetarySurvival.Native", "-Itests/Ops.Tests/Golden"]);
    }

    private static IEnumerable<string> FactsOf(Type type, string name) => type.GetFields()
        .Select(field => $"offsetof({name}, {Snake(field.Name)}) == {Marshal.OffsetOf(type, field.Name)}")
        .Append($"sizeof({name}) == {Marshal.SizeOf(type)}");

    private static Task AssertFactsAsync(string header, string[] facts)
    {
        Assert.NotEmpty(facts);
        var asserted = string.Concat(facts.Select(fact => $"_Static_assert({fact}, \"{fact}\");\n"));
        return Library.CompileAsync($"#include <stddef.h>\n#include \"{header}\"\n{asserted}", "-std=c11", "-fsyntax-only");
    }

    private static string Snake(string name) => WordStart().Replace(name, "_$0").ToLowerInvariant();

    [GeneratedRegex("(?<=.)[A-Z]")]
    private static partial Regex WordStart();

    [GeneratedRegex(@"\bPS_[A-Z_]*[A-Z]\b")]
    private static partial Regex Constant();
}
