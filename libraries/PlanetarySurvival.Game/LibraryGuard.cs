using System.Collections;
using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Game;

/// <summary>
/// Measures what a handler passes to .NET's libraries, in bytes for <see cref="HandlerGuard.Spend"/>. The build adds calls of this class to
/// a game's assembly; games do not call it. Outside a handler, sequences and regular expressions are passed on unchanged.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LibraryGuard
{
    private const double BytesMax = (double)HandlerGuard.StepsMax * HandlerGuard.BytesPerStep;

    // Hashing or enumerating an item costs more than copying it.
    private const int ItemBytesMin = 16;

    private const int BacktrackingMatchesMax = 20;
    private static readonly TimeSpan BacktrackingTimeMax = TimeSpan.FromMilliseconds(50);
    private static readonly ConditionalWeakTable<Regex, Regex> BoundedExpressions = [];

    /// <summary>The size of a string.</summary>
    public static double SizeOfText(string? text) => 2.0 * (text?.Length ?? 0);

    /// <summary>The size of a text or collection whose type the build does not know; 0 for other objects.</summary>
    public static double SizeOfObject(object? value) => value switch
    {
        string text => SizeOfText(text),
        StringBuilder text => 2.0 * text.Length,
        ICollection items when HandlerGuard.IsCounting => (double)ItemBytesMin * items.Count,
        _ => 0,
    };

    /// <summary>The size of an array and its strings.</summary>
    public static double SizeOfArray<T>(T[]? items) => SizeOfReadOnlySpan<T>(items);

    /// <summary>The size of a span and its strings.</summary>
    public static double SizeOfSpan<T>(Span<T> items) => SizeOfReadOnlySpan<T>(items);

    /// <summary>The size of a span and its strings.</summary>
    public static double SizeOfReadOnlySpan<T>(ReadOnlySpan<T> items)
    {
        var bytes = (double)items.Length * Unsafe.SizeOf<T>();
        if (MayBeText<T>() && HandlerGuard.IsCounting)
        {
            foreach (var item in items)
                bytes += SizeOfText(item as string);
        }

        return bytes;
    }

    /// <summary>The size of a collection and its strings; 0 for a sequence of unknown length.</summary>
    public static double SizeOfItems<T>(IEnumerable<T>? items)
    {
        if (!HandlerGuard.IsCounting || CountOf(items) is not { } count)
            return 0;

        var bytes = (double)count * Math.Max(ItemBytesMin, Unsafe.SizeOf<T>());
        if (MayBeText<T>() && bytes <= BytesMax)
        {
            foreach (var item in items!)
                bytes += SizeOfText(item as string);
        }

        return bytes;
    }

    /// <summary>The size of a dictionary, with its unused capacity.</summary>
    public static double SizeOfDictionary<TKey, TValue>(Dictionary<TKey, TValue>? items)
        where TKey : notnull =>
        (double)(items?.EnsureCapacity(0) ?? 0) * Math.Max(ItemBytesMin, Unsafe.SizeOf<KeyValuePair<TKey, TValue>>());

    /// <summary>The size of the padding that the widths and precisions in a format ask for, as in <c>D9</c> or <c>{0,9}</c>.</summary>
    public static double SizeOfPadding(string? format)
    {
        var characters = 0.0;
        var number = 0.0;
        var isWidth = false;
        foreach (var character in format ?? "")
        {
            if (char.IsAsciiDigit(character))
            {
                number = isWidth ? 10 * number + (character - '0') : 0;
                continue;
            }

            characters += number;
            number = 0;
            isWidth = char.IsAsciiLetter(character) || character is ',' or '-';
        }

        return 2 * (characters + number);
    }

    /// <summary>Makes each item cost a step and <paramref name="bytesPerItem"/>, whenever the sequence is enumerated.</summary>
    public static IEnumerable<T>? Counted<T>(IEnumerable<T>? items, double bytesPerItem) =>
        items is not null && HandlerGuard.IsCounting ? Count(items, bytesPerItem) : items;

    /// <summary>For a call that enumerates at once. A collection is paid for in advance, and keeps its identity and comparer.</summary>
    public static IEnumerable<T>? CountedUnlessCollection<T>(IEnumerable<T>? items, double bytesPerItem) =>
        HandlerGuard.IsCounting && CountOf(items) is null ? Counted(items, bytesPerItem) : items;

    /// <summary>For a call that takes constant time on a list.</summary>
    public static IEnumerable<T>? CountedUnlessList<T>(IEnumerable<T>? items, double bytesPerItem) =>
        items is IList<T> ? items : Counted(items, bytesPerItem);

    /// <summary>Like <see cref="Counted"/>, for a sequence without an item type.</summary>
    public static IEnumerable? CountedObjects(IEnumerable? items) =>
        items is not null && HandlerGuard.IsCounting ? Count(items.Cast<object>(), 0) : items;

    /// <summary>
    /// Pays for matching an input, and returns an equal expression that does not backtrack. A pattern that needs backtracking gets a
    /// timeout instead.
    /// </summary>
    public static Regex? Bounded(Regex? expression, double inputBytes)
    {
        if (expression is null || !HandlerGuard.IsCounting)
            return expression;

        // Finding all matches can scan the rest of the input once for each.
        HandlerGuard.Spend(inputBytes * (HandlerGuard.BytesPerStep + inputBytes / HandlerGuard.BytesPerStep));
        var bounded = BoundedExpressions.GetValue(expression, static one => Rebuild(one, BacktrackingTimeMax));
        if (!bounded.Options.HasFlag(RegexOptions.NonBacktracking))
            HandlerGuard.Spend(BytesMax / (BacktrackingMatchesMax + 1));
        return bounded;
    }

    /// <summary>Gives one expression another timeout, for tests whose result must not depend on the machine's speed.</summary>
    internal static Regex WithTimeout(Regex expression, TimeSpan timeout)
    {
        BoundedExpressions.AddOrUpdate(expression, Rebuild(expression, timeout));
        return expression;
    }

    private static bool MayBeText<T>() => typeof(T) == typeof(string) || typeof(T) == typeof(object);

    private static int? CountOf<T>(IEnumerable<T>? items) => items switch
    {
        HashSet<T> set => set.EnsureCapacity(0),
        ICollection<T> collection => collection.Count,
        IReadOnlyCollection<T> collection => collection.Count,
        _ => null,
    };

    // Each operator of a query counts as a nested call, because a long chain of them would overflow the stack.
    private static IEnumerable<T> Count<T>(IEnumerable<T> items, double bytesPerItem)
    {
        using var source = items.GetEnumerator();
        while (true)
        {
            var depth = HandlerGuard.Enter();
            var hasItem = source.MoveNext();
            HandlerGuard.SetDepth(depth);
            if (!hasItem)
                yield break;

            var item = source.Current;
            HandlerGuard.Spend(bytesPerItem + Unsafe.SizeOf<T>() + (MayBeText<T>() ? SizeOfText(item as string) : 0));
            yield return item;
        }
    }

    private static Regex Rebuild(Regex expression, TimeSpan timeout)
    {
        var options = expression.Options & ~RegexOptions.Compiled;
        try
        {
            return new Regex(expression.ToString(), options | RegexOptions.NonBacktracking, Regex.InfiniteMatchTimeout);
        }
        catch (Exception problem) when (problem is NotSupportedException or ArgumentOutOfRangeException)
        {
            return new Regex(expression.ToString(), options, timeout);
        }
    }
}
