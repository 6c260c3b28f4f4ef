using System.Diagnostics;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Rules;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>This assembly is woven like a game's. What could end or hang a server fails the handler instead.</summary>
public sealed class ForbiddenCodeTests
{
    private static readonly Action<int> Sleep = Thread.Sleep;
    private static readonly Func<int, bool> Contains = ContainsOf([1, 2]);
    private static readonly Lazy<Regex> Pattern = new(() => new Regex("a+"));

    // Each key begins with what the failure must name.
    private static readonly Dictionary<string, Action> Faults = new()
    {
        ["Environment.Exit"] = () => Environment.Exit(1),
        ["Environment.FailFast: in a helper"] = Abort,
        ["Environment.Exit: in a static constructor"] = () => _ = Exiting.Value,
        ["Trace.Assert"] = () => Trace.Assert(Sleep is null, "no", "details"),
        ["Thread.Sleep: as a method group"] = () => new List<int> { -1 }.ForEach(Thread.Sleep),
        ["Thread.Sleep: as a delegate from the start"] = () => Sleep(-1),
        ["Thread.Sleep: in a retry loop that catches everything"] = () => Retry(() => Thread.Sleep(-1)),
        ["Thread.Sleep: after a static constructor has thrown"] = () => Retry(() => _ = Throwing.Value, () => Thread.Sleep(-1)),
        ["Thread.Sleep: caught by a library"] = () => Record.Exception(() => Thread.Sleep(-1)),
        ["Task.FromResult: as a generic delegate"] = () => Generic<string>.Wrap<int>()("a"),
        ["Task.Delay"] = () => Task.Delay(-1).Wait(),
        ["Console.ReadLine"] = () => Console.ReadLine(),
        ["BigInteger"] = () => BigInteger.Pow(3, int.MaxValue),
        ["Regex.IsMatch"] = () => _ = Regex.IsMatch(new string('a', 60) + "!", "^(a+)+$"),
        ["List.Contains through a delegate"] = () => _ = Enumerable.Range(0, 9).Count(new List<int>().Contains),
        ["bytes of structs"] = () => Frame<Huge>.Touch(),
        ["bytes of structs: more than the whole stack"] = () => Overflow(),
    };

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    [Theory]
    [MemberData(nameof(FaultNames))]
    public void A_handler_that_reaches_it_is_one_failed_transaction(string fault)
    {
        var (rig, player) = Play(Faults[fault]);

        Assert.Equal((ActionRefusal.Impossible, 0u), (player.Perform(new Poke()), player["brick"]));

        Assert.Contains(fault.Split(':')[0], Assert.Single(rig.Failures));
    }

    [Fact]
    public void A_handler_may_pass_an_assertion_and_start_what_is_computed_once()
    {
        var (rig, player) = Play(() =>
        {
            Trace.Assert(Pattern.Value.IsMatch("aa"));
            Debug.Assert(Table.Large > 0, $"{Table.Large}");
        });

        Assert.Equal(ActionRefusal.None, player.Perform(new Poke()));
        Assert.Empty(rig.Happenings.OfType<HandlerFailed>());
    }

    [Fact]
    public async Task Outside_a_handler_the_same_code_works()
    {
        Action<int>? subscribers = null;
        subscribers += Thread.Sleep;
        subscribers -= Sleep;

        Sleep(0);

        Assert.Null(subscribers);
        Assert.Equal((true, 7), (Contains(2), new Generic<string>(3).Sum(4L)));
        Assert.Equal("a", await Generic<string>.Wrap<int>()("a"));
    }

    private static (GameRig Rig, RigPlayer Player) Play(Action work)
    {
        var rig = new GameRig(new GameDefinition(new InlineGame(game => game.OnAction<Poke>((c, _) =>
        {
            c.Give("brick", 1);
            work();
        }))));
        return (rig, rig.Join(GameRig.Beside(10, 10)));
    }

    private static Func<int, bool> ContainsOf(List<int> numbers) => numbers.Contains;

    private static void Abort() => Environment.FailFast("no");

    private static int Overflow()
    {
        var huge = new Huge();
        return huge[1] + new Generic<string>(0).Sum(0L);
    }

    private static void Retry(params Action[] attempts)
    {
        for (var i = 0; ; i++)
        {
            try
            {
                attempts[i % attempts.Length]();
            }
            catch (Exception)
            {
                continue;
            }
        }
    }

    private static class Exiting
    {
        static Exiting() => Environment.Exit(1);

        public static int Value { get; } = 1;
    }

    private static class Throwing
    {
        static Throwing() => Value = int.Parse("x", null);

        public static int Value { get; }
    }

    private static class Table
    {
        static Table() => Large = Compute();

        public static int Large { get; }

        public static int Compute() => (int)BigInteger.Pow(2, 20);
    }

    private static class Frame<T>
        where T : struct
    {
        public static int Touch() => default(T).GetHashCode();
    }

    private sealed class Generic<T>(int first)
    {
        public static Func<T, Task<T>> Wrap<TUnused>() => Task.FromResult;

        public int Sum<TNumber>(TNumber second)
            where TNumber : INumber<TNumber>
        {
            var large = new Large();
            try
            {
                large[9] = first;
            }
            finally
            {
                large[9] += int.CreateChecked(second);
            }

            return large[9];
        }
    }

    [InlineArray(10_000)]
    private struct Large
    {
        private int _first;
    }

    [InlineArray(8_000_000)]
    private struct Huge
    {
        private int _first;
    }

    [Action(1)]
    private record struct Poke;
}
