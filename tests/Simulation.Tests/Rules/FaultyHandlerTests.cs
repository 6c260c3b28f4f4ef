using System.Diagnostics;
using System.Text.RegularExpressions;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>This assembly is woven like a game's, so its handlers have the guards (rule F1).</summary>
public sealed class FaultyHandlerTests
{
    private static readonly Dictionary<string, Action> Faults = new(ExpensiveWork.Faults)
    {
        ["loop"] = Loop,
        ["recursion"] = () => Recurse(int.MaxValue),
        ["recursion that branches"] = () => Fibonacci(90),
        ["recursion that catches and throws again"] = Rethrow<Exception>,
        ["recursion with large frames"] = () => Allocate(),
        ["recursion through the base library"] = () => Sum(),
        ["iterator"] = () => _ = Endless().Last(),
        ["loop that a library catches"] = () => Record.Exception(Loop),
    };

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    [Theory]
    [MemberData(nameof(FaultNames))]
    public void An_endless_handler_is_one_failed_transaction(string fault)
    {
        var rig = Rig(poke => (poke.Depth == 0 ? Faults[fault] : () => { })());
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal((ActionRefusal.Impossible, 0u), (player.Perform(new Poke(0)), player["brick"]));

        var failure = Assert.Single(rig.Happenings.OfType<HandlerFailed>());
        Assert.Equal("OnAction<Poke>", failure.Handler);
        Assert.Contains("without end?", failure.Cause.Message);
        Assert.Equal((ActionRefusal.None, 1u), (player.Perform(new Poke(1)), player["brick"]));
    }

    [Fact]
    public void Limits_apply_only_inside_a_handler_and_not_to_static_constructors_or_caught_exceptions()
    {
        var rig = Rig(poke =>
        {
            for (var i = 0; i < HandlerGuard.DepthMax; i++)
                Assert.Equal(2, CatchAndFinally());
            Recurse(poke.Depth + Table.Zero);
        });
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal(ActionRefusal.None, player.Perform(new Poke(990)));
        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Poke(1000)));
        Assert.Equal((2000, 1_346_269), (Recurse(2000), Fibonacci(31)));
    }

    [Fact]
    public void Library_calls_give_the_same_results_inside_a_handler()
    {
        var inside = "";
        var player = Rig(_ => inside = ExpensiveWork.Ordinary("north")).Join(GameRig.Beside(10, 10));

        Assert.Equal(ActionRefusal.None, player.Perform(new Poke(0)));

        Assert.Equal("north,north|  7|007|3|True|True|1,2,1,2|0|2|4|6|n-rth|True|100000|9|2", inside);
        Assert.Equal(inside, ExpensiveWork.Ordinary("north"));
    }

    [Fact]
    public void A_pattern_that_needs_backtracking_fails_by_its_timeout()
    {
        var pattern = new Regex(@"^(?=a)(a+)+\1$");
        var rig = Rig(_ => pattern.Match(new string('a', 60) + "!"));

        Assert.Equal(ActionRefusal.Impossible, rig.Join(GameRig.Beside(10, 10)).Perform(new Poke(0)));

        Assert.IsType<RegexMatchTimeoutException>(Assert.Single(rig.Happenings.OfType<HandlerFailed>()).Cause);
    }

    /// <summary>Debuggers set breakpoints by the same table.</summary>
    [Fact]
    public void Woven_code_keeps_its_line_numbers()
    {
        for (var i = 0; i < 2; i++)
            Assert.Equal(Line(), new StackFrame(0, needFileInfo: true).GetFileLineNumber());

        static int Line([System.Runtime.CompilerServices.CallerLineNumber] int line = 0) => line;
    }

    [Fact]
    public void Many_entities_with_an_endless_system_cost_a_tick_two_budgets_and_leave_the_others_their_turn()
    {
        var game = Define(rules => rules.Every<Score>(1, (c, ref score) =>
        {
            if (!c.Self.Id.IsPlayer && c.Self.Id.Value < 60)
                Loop();
            score.Points++;
        }));
        var rig = new GameRig(game, Enumerable.Range(1, 60).Select(id => GameRig.Entity(game, "post", (ulong)id, GameRig.Beside(id, 9))));
        var player = rig.Join(GameRig.Beside(30, 12));
        Assert.InRange(rig.Happenings.OfType<HandlerFailed>().Count(), 0, 2 * 30);

        rig.Run(270);

        Assert.Equal(59, rig.Happenings.OfType<HandlerFailed>().Count());
        Assert.InRange(player.Read<Score>(new BodyId(60)).Points, 150, 300);
    }

    [Theory]
    [InlineData(2, 2)]
    [InlineData(12, 32)]
    public void Entities_that_answer_each_message_with_several_use_up_only_their_own_share(int posts, int answers)
    {
        var game = Define(rules => rules
            .Every<Post>(90, (c, ref _) => c.Send(c.Near<Post>(80)[0], new Echo()))
            .OnMessage<Echo, Post>((c, _, ref _) => Enumerable.Range(0, answers).ToList().ForEach(_ => c.Send(c.Sender, new Echo())))
            .OnAction<Poke>((c, _) => c.Send(c.Self, new Echo()))
            .OnMessage<Echo, Score>((_, _, ref score) => score.Points++));
        var rig = new GameRig(game, Enumerable.Range(1, posts).Select(i => GameRig.Entity(game, "post", (ulong)i, GameRig.Beside(i, 9))));
        var player = rig.Join(GameRig.Beside(10, 12));
        rig.Run(135);

        for (var i = 0; i < 8; i++)
            Assert.Equal(ActionRefusal.None, player.Perform(new Poke(0)));

        Assert.Equal(8, player.Own<Score>().Points);
        Assert.Contains(rig.Lines, line => line.Contains("its share"));
        Assert.Empty(rig.Failures);
    }

    [Fact]
    public void A_handler_that_is_switched_off_refuses_until_it_is_switched_on()
    {
        var rig = Rig(_ => { });
        var player = rig.Join(GameRig.Beside(10, 10));
        var map = rig.Owner.Context.Map;

        rig.Owner.MapChanged(map.With(LeaderAdvice.None with { Isolations = [new(default, default, "OnAction<Poke>", "off", false)] }));
        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Poke(0)));
        rig.Owner.MapChanged(map);

        Assert.Equal((ActionRefusal.None, 1u), (player.Perform(new Poke(0)), player["brick"]));
        Assert.Empty(rig.Happenings.OfType<HandlerFailed>());
    }

    private static GameRig Rig(Action<Poke> work) => new(Define(rules => rules.OnAction<Poke>((c, poke) =>
    {
        c.Give("brick", 1);
        work(poke);
    })));

    private static GameDefinition Define(Action<GameBuilder> rules) => new(new InlineGame(game =>
    {
        game.Players.With<Score>();
        game.Static(1, "post", BodyShape.Sphere(0.2f)).With<Score>().With<Post>();
        rules(game);
    }));

    private static void Loop()
    {
        while (true)
            continue;
    }

    private static int Recurse(int depth) => depth == 0 ? 0 : 1 + Recurse(depth - 1);

    private static int Fibonacci(int n) => n < 2 ? n : Fibonacci(n - 1) + Fibonacci(n - 2);

    private static int Sum() => Enumerable.Range(0, 2).Sum(_ => Sum());

    private static int Allocate()
    {
        Span<byte> frame = stackalloc byte[30_000];
        return Allocate() + frame.IndexOf((byte)1);
    }

    private static IEnumerable<int> Endless()
    {
        while (true)
            yield return 1;
    }

    private static void Rethrow<TCaught>()
        where TCaught : Exception
    {
        try
        {
            Rethrow<TCaught>();
        }
        catch (TCaught inner)
        {
            throw new InvalidDataException("again", inner);
        }
        finally
        {
            Recurse(1);
        }
    }

    private static int CatchAndFinally()
    {
        var blocks = 0;
        try
        {
            blocks = Endless().Select<int, int>(_ => throw new FormatException()).First();
        }
        catch (IOException)
        {
            blocks = -1;
        }
        catch (FormatException) when (blocks == 0)
        {
            blocks++;
        }
        finally
        {
            blocks++;
        }

        return blocks;
    }

    private static class Table
    {
        static Table() => Zero = Fibonacci(31) * 0;

        public static int Zero { get; }
    }

    [Component(1, Seen.Nearby)]
    private record struct Score(int Points);

    [Component(2, Seen.Never)]
    private record struct Post;

    [Message(1)]
    private record struct Echo;

    [Action(1)]
    private record struct Poke(int Depth);
}
