using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Game;

/// <summary>
/// Ends a handler that loops or recurses without end. The build adds calls of this class to a game's assembly; games do not call it. It
/// counts steps and not time, so the result is the same on every server and under a debugger.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class HandlerGuard
{
    internal const int StepsMax = 1_000_000;
    internal const int DepthMax = 1000;

    // Not positive outside a handler, where counting down never reaches 0.
    [ThreadStatic]
    private static long s_stepsLeft;

    [ThreadStatic]
    private static int s_depth;

    /// <summary>False while an overrun unwinds the handler. Its <c>catch</c> and <c>finally</c> blocks are skipped then.</summary>
    public static bool IsWithinLimits => Overrun is null;

    /// <summary>What the running handler has exceeded; null if nothing.</summary>
    [field: ThreadStatic]
    internal static HandlerOverrunException? Overrun { get; private set; }

    /// <summary>Before each backward jump.</summary>
    public static void Step()
    {
        if (--s_stepsLeft == 0)
            Exceed(isTooDeep: false);
    }

    /// <summary>At the start of a method that calls others. Returns the depth of its caller.</summary>
    public static int Enter()
    {
        Step();
        var depth = s_depth++;
        if (s_stepsLeft > 0 && depth > 8 && (depth >= DepthMax || !RuntimeHelpers.TryEnsureSufficientExecutionStack()))
            Exceed(isTooDeep: true);
        return depth;
    }

    /// <summary>Before a method returns, and where it catches an exception.</summary>
    public static void SetDepth(int depth) => s_depth = depth;

    /// <summary>At the start of a static constructor. It runs once in each process, so it must not count.</summary>
    public static long Suspend()
    {
        var left = s_stepsLeft;
        s_stepsLeft = 0;
        return left;
    }

    /// <summary>At its end.</summary>
    public static void Resume(long stepsLeft) => s_stepsLeft = stepsLeft;

    internal static void Begin()
    {
        s_stepsLeft = StepsMax + 1;
        s_depth = 0;
    }

    internal static void End()
    {
        s_stepsLeft = 0;
        Overrun = null;
    }

    // The one that is reported is never thrown, which keeps a thousand equal frames out of the log.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Exceed(bool isTooDeep)
    {
        s_stepsLeft = 1;
        Overrun ??= new HandlerOverrunException(isTooDeep
            ? $"The handler nests more than {DepthMax} calls, or uses up the stack. Does it recurse without end?"
            : $"The handler takes more than {StepsMax} loop iterations and calls. Does it loop without end?");
        throw new HandlerOverrunException(Overrun.Message);
    }
}

/// <summary>See <see cref="HandlerGuard"/>.</summary>
internal sealed class HandlerOverrunException(string message) : InvalidOperationException(message);
