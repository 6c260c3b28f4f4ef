using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.RegularExpressions;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Handlers for <see cref="FaultyHandlerTests"/> that take few steps of their own, but much time, memory or stack.</summary>
internal static class ExpensiveWork
{
    private const int Many = 100_000;

    private static readonly Regex Catastrophic = new("^(a+)+$");
    private static readonly Regex Lookahead = LibraryGuard.WithTimeout(new("n(?=o)"), TimeSpan.FromHours(1));
    private static readonly Regex Vowel = new("[aeiou]");

    public static Dictionary<string, Action> Faults { get; } = new()
    {
        ["appending to a string"] = () => Grow(path => path + "north ", Many),
        ["doubling a string"] = () => Grow(text => text + text, 28),
        ["doubling an interpolated string"] = () => Grow(text => $"{text}{1}{text}", 27),
        ["growing a StringBuilder"] = () => Repeat(new StringBuilder(), text => text.Append('x', Many)),
        ["reading a StringBuilder"] = () => Repeat(new StringBuilder().Append('x', Many), text => Keep(text.ToString())),
        ["new string"] = () => Keep(new string('x', 1_000_000_000)),
        ["PadLeft"] = () => Keep("x".PadLeft(1_000_000_000)),
        ["precision"] = () => Keep(1.ToString("D999999999", CultureInfo.InvariantCulture)),
        ["alignment"] = () => Repeat(1, number => Keep($"{number,-30_000}")),
        ["Replace"] = () => Keep(new string('x', 20_000).Replace("x", new string('y', 20_000))),
        ["Join with a long separator"] = () => Keep(string.Join(new string('x', Many), Enumerable.Range(0, 5000).Select(i => i))),
        ["Concat of one string many times"] = () => Keep(string.Concat(Enumerable.Repeat(new string('x', Many), 5000).ToArray())),
        ["hashing a long key"] = () => Repeat((Key: new string('x', Many), Set: new HashSet<string>()), one => one.Set.Add(one.Key)),
        ["a long text for the game's API"] = () => Keep(new ShortText(new string('x', 10_000_000))),
        ["array"] = () => Keep(new byte[int.MaxValue]),
        ["array of large structs"] = () => Keep(new Kilobyte[Many]),
        ["array with dimensions"] = () => Keep(new int[1000, 1000, 100]),
        ["arrays in a loop"] = () => Repeat(Many, length => Keep(new byte[length])),
        ["large objects in a loop"] = () => Repeat(0, _ => Keep(new StrongBox<Kilobyte>())),
        ["list of large structs"] = () => Repeat(new List<Kilobyte>(), list => list.Add(default)),
        ["list capacity"] = () => Keep(new List<long>(Many * 1000)),
        ["dictionary capacity"] = () => new Dictionary<int, int>().EnsureCapacity(Many * 100),
        ["Resize"] = Resize,
        ["doubling a list"] = () => Repeat(new List<int> { 1 }, list => list.AddRange(list), 26),
        ["Contains"] = () => Repeat(new int[Many].ToList(), list => Keep(list.Contains(1))),
        ["Contains through an interface"] = () => Repeat<ICollection<int>>(new int[Many], list => Keep(list.Contains(1))),
        ["IndexOf"] = () => Repeat(new string('x', Many), text => Keep(text.IndexOf('y'))),
        ["Sort"] = () => Repeat(new int[Many], array => Array.Sort(array), 10),
        ["Reverse"] = () => Repeat(new int[Many].ToList(), list => list.Reverse()),
        ["Clear"] = () => Repeat(new int[Many], array => Array.Clear(array)),
        ["Clear of a sparse dictionary"] = () => Repeat(new Dictionary<int, int>(Many), items => items.Clear()),
        ["Fill"] = () => Repeat(new int[Many], array => array.AsSpan().Fill(1)),
        ["SequenceEqual"] = () => Repeat(new int[Many], array => Keep(array.AsSpan().SequenceEqual(array))),
        ["immutable array"] = () => Repeat(ImmutableArray.Create(new int[Many]), array => Keep(array.Add(1)), 1000),
        ["Range"] = () => Keep(Enumerable.Range(0, int.MaxValue).Sum(i => (long)i)),
        ["Repeat"] = () => Keep(Enumerable.Repeat(0, int.MaxValue).Sum()),
        ["InfiniteSequence"] = () => Keep(Enumerable.InfiniteSequence(0, 1).ToList()),
        ["query that yields nothing"] = () => Keep(Enumerable.InfiniteSequence(0, 0).Distinct().Skip(1).Any()),
        ["query without an item type"] = () => Keep(Enumerable.InfiniteSequence(0, 0).Cast<object>().OfType<string>().Any()),
        ["query that is enumerated again"] = () => Repeat(new int[Many].Order(), query => Keep(query.First()), 1000),
        ["reversed array that is enumerated again"] = () => Repeat(new int[Many].Reverse(), query => Keep(query.First()), 1000),
        ["filter that is enumerated again"] = () =>
            Repeat(ImmutableArray.Create(new int[Many]).Where(i => i > 0), query => Keep(query.Any()), 1000),
        ["long chain of queries"] = Chain,
        ["regular expression in a loop"] = () => Repeat(new string('a', 60) + "!", text => Keep(Catastrophic.IsMatch(text))),
        ["backtracking in a loop"] = () => Repeat("north", text => Keep(Lookahead.IsMatch(text)), 30),
        ["exceptions"] = () => Repeat("x", Parse, 10_000),
        ["exception that nested blocks throw again"] = () => ThrowAgain(990),
        ["constant stackalloc"] = () => Keep((stackalloc int[3000 * 3000]).Length),
        ["variable stackalloc"] = () => Repeat(3000, side => Keep((stackalloc int[side * side]).Length)),
        ["stackalloc in a loop"] = StackAllocateInLoop,
        ["static constructor"] = () => Keep(NeverReady.Value),
    };

    /// <summary>One call of each shape that the weaver rewrites.</summary>
    public static string Ordinary(string word)
    {
        var list = new List<int>(4) { 1, 2 };
        list.AddRange(list);
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { "NORTH" };
        var grid = new int[2, 3];
        Span<byte> large = stackalloc byte[Many];
        Span<int> small = stackalloc int[] { 9, 3, 4 };
        small.Sort();
        return string.Join('|',
            string.Join(",", Enumerable.Repeat(word, 2)),
            $"{7,3}",
            7.ToString("D3", CultureInfo.InvariantCulture),
            new StringBuilder().Append('x', 3).Length,
            names.AsEnumerable().Contains(word),
            ImmutableArray.Create(1, 2).Contains(2),
            string.Join(',', list),
            Enumerable.Range(0, int.MaxValue).First(),
            Enumerable.InfiniteSequence(0, 1).Where(i => i > 1).Take(5).Min(),
            CountEqual(list.Concat(list), 2),
            grid.Length,
            Vowel.Replace(word, "-"),
            Lookahead.IsMatch(word) && !Catastrophic.IsMatch(word),
            large.Length,
            small[2],
            list.GroupBy(i => i).OrderBy(group => group.Key).ThenBy(group => group.Count()).ToDictionary(group => group.Key).Count);
    }

    private static int CountEqual<T>(IEnumerable<T> items, T value)
        where T : IEquatable<T> => new List<T>(items).Count(item => item.Equals(value));

    // Too few rounds to reach the limit by themselves.
    private static void Repeat<T>(T state, Action<T> work, int rounds = Many)
    {
        for (var i = 0; i < rounds; i++)
            work(state);
    }

    private static void Grow(Func<string, string> next, int rounds)
    {
        var text = "x";
        for (var i = 0; i < rounds; i++)
            text = next(text);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static T Keep<T>(T value) => value;

    private static void Resize()
    {
        long[] array = [];
        Array.Resize(ref array, Many * 1000);
    }

    private static void Chain()
    {
        var query = Enumerable.Range(0, 1);
        for (var i = 0; i < Many; i++)
            query = query.Distinct();
        Keep(query.First());
    }

    private static void Parse(string text)
    {
        try
        {
            Keep(int.Parse(text, CultureInfo.InvariantCulture));
        }
        catch (FormatException problem)
        {
            Keep(problem);
        }
    }

    private static void ThrowAgain(int depth)
    {
        try
        {
            if (depth > 0)
                ThrowAgain(depth - 1);
        }
        finally
        {
            Keep(int.Parse("x", CultureInfo.InvariantCulture));
        }
    }

    private static void StackAllocateInLoop()
    {
#pragma warning disable CA2014 // This is the fault.
        for (var i = 0; i < Many; i++)
            Keep((stackalloc byte[400]).IndexOf((byte)1));
#pragma warning restore CA2014
    }

    [InlineArray(1024)]
    private struct Kilobyte
    {
        private byte _first;
    }

    private static class NeverReady
    {
        static NeverReady()
        {
            while (Value == 0)
                continue;
        }

        public static int Value { get; }
    }
}
