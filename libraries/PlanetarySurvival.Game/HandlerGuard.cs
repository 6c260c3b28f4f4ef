using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Game;

/// <summary>
/// Ends a handler that loops, recurses or allocates without end, or reaches code that could hang or end the server. The build adds calls of
/// this class to a game's assembly; games do not call it. It counts steps and not time, so the result is the same on every server and under
/// a debugger.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class HandlerGuard
{
    internal const int StepsMax = 1_000_000;
    internal const int DepthMax = 1000;
    internal const int BytesPerStep = 32;

    private const int InitializerStepsMax = 20 * StepsMax;
    private const int StepsPerCatch = 250;
    private const int StepsPerUnwoundCall = 50;
    private const int StackBytesPerCall = 512;

    // Marks the depths inside a static constructor, so that a catch block outside it takes the mark back. The weaver has the same value.
    private const int InInitializer = 1 << 14;

    // Half of what TryEnsureSufficientExecutionStack guarantees on any platform.
    private const int ProbeBytes = 32 * 1024;

    // Not positive outside a handler, where counting down never reaches 0.
    [ThreadStatic]
    private static long s_stepsLeft;

    [ThreadStatic]
    private static int s_depth;

    /// <summary>False while an overrun unwinds the handler. Its <c>catch</c> and <c>finally</c> blocks are skipped then.</summary>
    public static bool IsWithinLimits
    {
        get
        {
            // These blocks run on top of the stack of the throw, so nested ones that throw again use it up without any call.
            if (IsCounting && !RuntimeHelpers.TryEnsureSufficientExecutionStack())
                Note(Limit.Depth);
            return Overrun is null;
        }
    }

    internal static bool IsCounting => s_stepsLeft > 0;

    /// <summary>What the running handler has exceeded; null if nothing.</summary>
    [field: ThreadStatic]
    internal static HandlerOverrunException? Overrun { get; private set; }

    /// <summary>Before each backward jump.</summary>
    public static void Step()
    {
        if (--s_stepsLeft == 0)
            Exceed(Limit.Steps);
    }

    /// <summary>At the start of a method that calls others. Returns the depth of its caller.</summary>
    public static int Enter()
    {
        Step();
        var depth = s_depth++;
        if (s_stepsLeft > 0 && depth > 8 && (depth % InInitializer >= DepthMax || !RuntimeHelpers.TryEnsureSufficientExecutionStack()))
            Exceed(Limit.Depth);
        return depth;
    }

    /// <summary>Before a method returns, and where it catches an exception.</summary>
    public static void SetDepth(int depth) => s_depth = depth;

    /// <summary>Before memory is allocated, or a library works on it.</summary>
    public static void Spend(double bytes)
    {
        if (bytes >= BytesPerStep)
            Take(bytes / BytesPerStep, Limit.Bytes);
    }

    /// <summary>Before <c>stackalloc</c>. The memory counts as nested calls until the method returns.</summary>
    public static void AllocateOnStack(nuint bytes)
    {
        if (!IsCounting)
            return;

        var calls = Math.Ceiling((double)bytes / StackBytesPerCall);
        if (s_depth % InInitializer + calls > DepthMax || !HasStack((int)bytes))
            Exceed(Limit.Stack);
        s_depth += (int)calls;
        Spend(bytes);
    }

    /// <summary>At the start of a <c>catch</c> block, with the depth of its method's caller.</summary>
    public static void Catch(int depth)
    {
        var unwound = Math.Max(0, s_depth % InInitializer - depth % InInitializer - 1);
        s_depth = depth + 1;
        Take(StepsPerCatch + (double)unwound * StepsPerUnwoundCall, Limit.Exceptions);
    }

    /// <summary>
    /// At the start of a static constructor. It runs once in each process, so it must not count for the handler that happens to start it.
    /// It gets a larger budget of its own. Returns the handler's state.
    /// </summary>
    public static long Suspend()
    {
        if (!IsCounting)
            return 0;

        var state = s_stepsLeft << 16 | (ushort)s_depth;
        s_stepsLeft = InitializerStepsMax;
        s_depth = InInitializer;
        return state;
    }

    /// <summary>At its end, with the result of <see cref="Suspend"/>.</summary>
    public static void Resume(long stepsLeft)
    {
        s_stepsLeft = stepsLeft >> 16;
        s_depth = (ushort)stepsLeft;
    }

    /// <summary>Before code whose work cannot be bounded. A static constructor may run it.</summary>
    public static void Forbid(string code)
    {
        if (IsCounting && s_depth < InInitializer)
            Fail($"The handler reaches {code}");
    }

    /// <summary>Before a call that ends the process.</summary>
    public static void ForbidExit(bool isPassingAssertion, string code)
    {
        if (IsCounting && !isPassingAssertion)
            Fail($"The handler reaches {code}");
    }

    /// <summary>After a delegate is made of forbidden code. Returns one that calls the guard first.</summary>
    public static TDelegate Precede<TDelegate>(TDelegate call, TDelegate guard)
        where TDelegate : Delegate => (TDelegate)Delegate.Combine(guard, call);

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

    private static void Take(double steps, Limit limit)
    {
        if (!IsCounting)
            return;

        if (steps >= s_stepsLeft)
            Exceed(limit);
        s_stepsLeft -= (long)steps;
    }

    private static bool HasStack(int bytes) => RuntimeHelpers.TryEnsureSufficientExecutionStack() && (bytes <= ProbeBytes || Probe(bytes));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static bool Probe(int bytes)
    {
        Span<byte> used = stackalloc byte[ProbeBytes];
        return HasStack(bytes - ProbeBytes) && !used.Contains((byte)1);
    }

    // The one that is reported is never thrown, which keeps a thousand equal frames out of the log.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Exceed(Limit limit) => throw new HandlerOverrunException(Note(limit).Message);

    // This one is thrown, because its stack trace names the line.
    private static void Fail(string message)
    {
        s_stepsLeft = 1;
        throw Overrun ??= new HandlerOverrunException(message);
    }

    private static HandlerOverrunException Note(Limit limit)
    {
        s_stepsLeft = 1;
        return Overrun ??= new HandlerOverrunException(limit switch
        {
            Limit.Depth => $"The handler nests more than {DepthMax} calls, or uses up the stack. Does it recurse without end?",
            Limit.Stack => $"The handler uses more than {DepthMax * StackBytesPerCall} bytes of stack. " +
                "Is a stackalloc too large, or repeated without end?",
            Limit.Bytes => $"The handler takes more than {StepsMax} steps, counting one for each {BytesPerStep} bytes that it allocates " +
                "or passes to a library. Is a text or collection too large, or does it loop without end?",
            Limit.Exceptions => $"The handler takes more than {StepsMax} steps, counting {StepsPerCatch} or more for each exception " +
                "that it catches. Does it retry without end?",
            _ => $"The handler takes more than {StepsMax} loop iterations and calls. Does it loop without end?",
        });
    }

    private enum Limit
    {
        Steps,
        Bytes,
        Exceptions,
        Depth,
        Stack,
    }
}

/// <summary>See <see cref="HandlerGuard"/>.</summary>
internal sealed class HandlerOverrunException(string message) : InvalidOperationException(message);
