using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Game.Tests;

/// <summary>
/// Builds a game with the package's targets. A comment names the diagnostic that its line must get; other lines get none.
/// </summary>
[Trait("Tier", "2")]
public sealed class UnboundedCodeTests : IDisposable
{
    private const string Source = """
        using System.Text.RegularExpressions;
        using PlanetarySurvival.Game;

        public sealed class Rules : IGame
        {
            private static readonly Regex Name = new(File.ReadAllText("pattern"));
            private static readonly Dictionary<int, Action> Steps = new() { [0] = Stop };
            private readonly IStep _step = new Waiting();

            public void Define(GameBuilder game)
            {
                Task.Run(() => Console.WriteLine("start-up code is not a handler")).Wait();
                game.OnLoggedIn(c => Environment.FailFast("no")); // PSG001
                game.OnLoggedIn(c => c.Log(ToString() + Describe(this)));
                game.OnLoggedIn(Handle);
                game.Replaces<int, long>((old, ref now) => Thread.Sleep(old)); // PSG001
            }

            private void Handle(GameContext c)
            {
                Steps[0]();
                _step.Run();
                c.Log($"{Name.IsMatch("north")} {Numbers().Sum():0.0} {new Point(1, "a")} {Large()}");
                List<int> all = [.. Numbers(), 3];
                IReadOnlyList<string> names = ["a", "b"];
                foreach (var (key, value) in all.Zip(names).ToDictionary())
                    c.Log(value switch { "a" => value[..1], _ => string.Join(", ", key, Math.Max(key, 1)) });
                c.Log($"{Regex.IsMatch("aaa", "(a+)+$")}"); // PSG001
                c.Log($"{System.Numerics.BigInteger.Pow(3, int.MaxValue)}"); // PSG001
                all.ForEach(Thread.Sleep); // PSG001
                c.Log($"{all.Count(all.Contains)}"); // PSG001
                lock (this) { } // PSG001
                new SemaphoreSlim(0).Wait(); // PSG001
            }

            private static string Describe<T>(T value) => $"{value}";

            private static void Stop() => Environment.Exit(1); // PSG001

            private static IEnumerable<int> Numbers()
            {
                yield return Console.Read(); // PSG001
            }

            private static int Large() { var huge = new Huge(); return huge[1]; } // PSG002

            private interface IStep { void Run(); }

            private sealed class Waiting : IStep { void IStep.Run() => Task.Delay(-1).Wait(); } // PSG001

            private sealed record Point(int X, string Name);

            [System.Runtime.CompilerServices.InlineArray(1_000_000)]
            private struct Huge { private int _first; }
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("unbounded-").FullName;

    [Fact]
    public async Task What_cannot_be_bounded_is_an_error_for_a_new_game_and_a_warning_for_a_released_one()
    {
        await File.WriteAllTextAsync(Path.Combine(_folder, "Rules.cs"), Source, TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(Path.Combine(_folder, "Rules.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
              </PropertyGroup>
              <ItemGroup>
                <Reference Include="{AppContext.BaseDirectory}PlanetarySurvival.*.dll" />
              </ItemGroup>
              <Import Project="{SourceRoot.Find("libraries", "PlanetarySurvival.Game", "PlanetarySurvival.Game.targets")}" />
            </Project>
            """, TestContext.Current.CancellationToken);
        string[] expected =
        [
            .. Source.Split('\n').Select((line, index) => (Number: index + 1, Code: Regex.Match(line, @"PSG\d+").Value))
                .Where(line => line.Code != "").Select(line => $"{line.Number} {line.Code}").Order(),
        ];

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Dotnet.RunAsync(_folder, "build", "-p:UnboundedHandlerCode=error"));
        await Dotnet.RunAsync(_folder, "build", "--no-restore", "-fileLogger");

        Assert.Equal(expected, Findings(refusal.Message, "error"));
        Assert.Contains("Environment.Exit, whose work cannot be bounded. It can end the server. Throw an exception", refusal.Message);
        var log = await File.ReadAllTextAsync(Path.Combine(_folder, "msbuild.log"), TestContext.Current.CancellationToken);
        Assert.Equal(expected, Findings(log, "warning"));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static IEnumerable<string> Findings(string output, string severity) =>
        Regex.Matches(output, $@"Rules\.cs\((\d+),\d+\): {severity} (\w+): ")
            .Select(match => $"{match.Groups[1]} {match.Groups[2]}").Distinct().Order();
}
