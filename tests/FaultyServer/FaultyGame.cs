using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.FaultyServer;

/// <summary>
/// A game with a bug of each kind. Each server that a bug ends first deletes one file in the folder that <see cref="Variable"/> names, and
/// without a file the bug is fixed.
/// </summary>
internal sealed class FaultyGame : IGame
{
    public const string Variable = "FAULTY_GAME_LIVES";

    /// <summary>A copy of the program with this assembly beside it is another build, whose tick hangs for any player.</summary>
    public const string BadBuildFile = "BadBuild.dll";

    private static readonly bool IsBadBuild = File.Exists(Path.Combine(AppContext.BaseDirectory, BadBuildFile));

    public enum Bug : byte
    {
        None,
        Loop,
        Recursion,
        Hang,
        Abort,

        /// <summary>Leaves an entity that aborts its servers.</summary>
        Mine,

        /// <summary>Computes for 0.4 s, within the budget of steps.</summary>
        Costly,
    }

    private static void HangIfBadBuild()
    {
        if (IsBadBuild)
            Thread.Sleep(Timeout.Infinite);
    }

    public void Define(GameBuilder game)
    {
        game.Static(1, "mine", BodyShape.Sphere(0.2f)).With<Fuse>();
        game.OnAction<Provoke>(Misbehave);
        game.Every<Fuse>(9, static (_, ref _) => Abort());
        game.Players.With<Pulse>();
        game.Every<Pulse>(9, static (_, ref _) => HangIfBadBuild());
        game.LitterExpiresAfter(TimeSpan.FromHours(6));
    }

    private static void Misbehave(GameContext c, Provoke action)
    {
        while (action.Bug == Bug.Loop)
            continue;
        if (action.Bug == Bug.Recursion)
            Misbehave(c, action);
        if (action.Bug == Bug.Hang && TakeLife(Bug.Hang))
            Thread.Sleep(Timeout.Infinite);
        if (action.Bug == Bug.Abort)
            Abort();
        if (action.Bug == Bug.Mine)
            c.Spawn("mine", c.Self.Place);
        for (var end = Environment.TickCount64 + 400; action.Bug == Bug.Costly && Environment.TickCount64 < end;)
            Thread.SpinWait(10_000);
        c.Give("brick", 1);
    }

    private static void Abort()
    {
        if (TakeLife(Bug.Abort))
            Environment.FailFast("The game aborts on purpose.");
    }

    private static bool TakeLife(Bug bug)
    {
        var life = Directory.EnumerateFiles(Environment.GetEnvironmentVariable(Variable)!, $"{bug}*").FirstOrDefault();
        if (life is not null)
            File.Delete(life);
        return life is not null;
    }

    [Action(1)]
    public record struct Provoke(Bug Bug);

    [Component(1, Seen.Never)]
    public record struct Fuse;

    [Component(2, Seen.Never)]
    public record struct Pulse;
}
