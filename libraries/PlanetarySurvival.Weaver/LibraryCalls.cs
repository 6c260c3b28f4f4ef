using System.Text.RegularExpressions;
using Mono.Cecil;

namespace PlanetarySurvival.Weaver;

/// <summary>What the work of a call grows with.</summary>
internal enum Growth
{
    /// <summary>Nothing, or the callee has guards of its own.</summary>
    None,

    /// <summary>The size of the arguments.</summary>
    Arguments,

    /// <summary>The size of the receiver and the arguments.</summary>
    Linear,

    /// <summary>The same, times the logarithm of a large collection.</summary>
    Sort,

    /// <summary>The size of the first text or collection, times that of the others.</summary>
    Product,

    /// <summary>The input of a regular expression.</summary>
    Match,

    /// <summary>Something that cannot be known before the call.</summary>
    Unbounded,
}

/// <summary>What an unbounded call can do to a server.</summary>
internal enum Hazard
{
    /// <summary>It may compute for long.</summary>
    Work,

    /// <summary>It may wait for something outside the handler.</summary>
    Wait,

    /// <summary>It ends the process.</summary>
    Exit,
}

/// <summary>How a call is charged.</summary>
/// <param name="Growth">What its work grows with.</param>
/// <param name="Count">An integer parameter that is a number of items to allocate, besides the usual ones.</param>
/// <param name="Remedy">What to do instead of an unbounded call.</param>
/// <param name="Hazard">Why it is unbounded.</param>
internal sealed record Cost(Growth Growth, string? Count = null, string? Remedy = null, Hazard Hazard = Hazard.Work)
{
    public bool IsCount(ParameterDefinition parameter) => parameter.ParameterType.MetadataType == MetadataType.Int32 &&
        (parameter.Name is "capacity" or "initialCapacity" or "totalWidth" or "repeatCount" or "newSize" or "alignment" ||
            parameter.Name == Count);
}

/// <summary>Classifies the calls that leave a game's assembly. docs/game-api.md summarises the table.</summary>
/// <param name="module">The game's assembly.</param>
/// <param name="trusted">Namespaces and types whose unbounded calls the game vouches for.</param>
internal sealed class LibraryCalls(ModuleDefinition module, string[] trusted)
{
    private const string Collections = @"Collections\.((Generic|Immutable|Frozen|ObjectModel)\..*|I[A-Z]\w+)";
    private const string Spans = "(ReadOnly)?(Span|Memory)(/Enumerator)?|MemoryExtensions";
    private const string Builder = @"Text\.StringBuilder";
    private const string Expressions = @"Text\.RegularExpressions\.";

    private static readonly Cost Free = new(Growth.None);
    private static readonly Cost Arguments = new(Growth.Arguments);
    private static readonly Cost Linear = new(Growth.Linear);
    private static readonly Cost Product = new(Growth.Product);
    private static readonly Cost Unknown = Refused("Compute the result in the game's own code, or once in a static readonly field.");
    private static readonly Cost Unguarded = Refused(
        "If the library is yours, reference PlanetarySurvival.Game in it and set GuardHandlers to true. Otherwise see TrustedHandlerCode.");

    // The first row that matches counts. Types are without "System." and arity; members are followed by their parameters' names.
    private static readonly Row[] Table =
    [
        new("Environment", "get_CurrentManagedThreadId|get_NewLine", Free),
        new(@"[\w.]*Exception", @"\.ctor|Throw\w*|get_(?!StackTrace)\w+", Free),
        new(@"Threading\.(Interlocked|Volatile)", ".*", Free),
        new(@"Threading\..*|Runtime\.CompilerServices\.\w*(Async|Awaiter).*", ".*",
            Refused("A handler runs alone and must not wait. Remove the lock or wait; to act later, store c.Now in a component.",
                Hazard.Wait)),
        new(@"Environment|Diagnostics\.(Debug|Trace|Process)", "Exit|FailFast|Assert|Fail|Kill",
            Refused("It can end the server. Throw an exception or call c.Refuse instead.", Hazard.Exit)),
        new(@"Console|(IO|Net)\..*", ".*", Refused("A handler does no I/O. Use c.Log, and keep state in components.", Hazard.Wait)),
        new(@"Numerics\.BigInteger", ".*", Refused("Use long, Int128, decimal or double.")),

        new(Expressions + "Regex", @"(IsMatch|Match|Matches|Count|Replace|Split|EnumerateMatches)(?!\(.*pattern)", new(Growth.Match)),
        new(Expressions + "Regex", ".*", Refused("Keep the expression in a static readonly Regex, and call the methods of that.")),
        new(Expressions + @"\w+", "get_Captures", Refused("In a handler, a group keeps only its last capture. Use Matches.")),
        new(Expressions + @"[\w/]+", @"get_\w+|GetEnumerator|MoveNext|NextMatch", Arguments),

        new("String", @"get_\w+|IsNullOrEmpty|op_Implicit|GetEnumerator|EnumerateRunes|GetPinnableReference", Free),
        new("String", @"\.ctor", Arguments with { Count = "count" }),
        new("String", "Create", Arguments with { Count = "length" }),
        new("String", "Substring|StartsWith|EndsWith", Arguments),
        new("String", @"Replace\w*|Split|Join|Format|Contains|(Last)?IndexOf\w*|Trim\w*", Product),
        new("String", "(?!Intern).*", Linear),
        new(Builder, @"Insert(?=\(index,value,count)", Refused("Insert in a loop instead.")),
        new(Builder, "set_Length|set_Capacity", Linear with { Count = "value" }),
        new(Builder, "AppendJoin|AppendFormat", Product),
        new(Builder, @"\.ctor|Append\w*|[gs]et_\w+|ToString", Arguments),
        new(Builder, "Replace", Product),
        new(Builder, ".*", Linear),
        new(@".*InterpolatedStringHandler", ".*", Arguments),

        new(Spans, @"\.ctor|get_\w+|op_\w+|Slice|AsSpan|AsMemory|GetEnumerator|MoveNext|GetPinnableReference", Free),
        new($"{Spans}|Array|{Collections}", "Sort", new(Growth.Sort)),
        new(Spans, @"Contains\w*|(Last)?IndexOf\w*|Count\w*|Trim\w*|Split\w*", Product),
        new(Spans, ".*", Linear),
        new("Array", @"get_\w+|Empty|Get\w+|SetValue|AsReadOnly|BinarySearch", Free),
        new("Array", "(?!CreateInstance).*", Linear),
        new(@"Runtime\.InteropServices\.CollectionsMarshal", "SetCount", Linear with { Count = "count" }),
        new(@"Collections\.BitArray", @"get_\w+|set_Item|Get|Set", Free),
        new(@"Collections\.BitArray", @"\.ctor", Arguments with { Count = "length" }),
        new(Collections, "set_Capacity|set_Count", Linear with { Count = "value" }),
        new(@"Collections\.Generic\.KeyValuePair", ".*", Free),
        new(Collections, @"get_(?!Item)\w+|op_\w+|GetEnumerator|MoveNext|(Try)?(Peek|Pop|Dequeue)|As\w+|BinarySearch", Free),
        new(@"Collections\.(Generic\.SortedList|Immutable\.ImmutableArray)", @"Add\w*|Remove|set_Item", Linear),
        new(@"Collections\.\w+\.(\w*(Set|Dictionary)|CollectionExtensions)", "Contains|Remove", Arguments),
        new(Collections, @"\.ctor|[gs]et_Item|(Try)?Add\w*|Enqueue|Push|ContainsKey|TryGetValue|GetValueOrDefault", Arguments),
        new(Collections, ".*", Linear),
        new(@"Linq\.Enumerable", "AsEnumerable", Free),
        new(@"Linq\.(Enumerable|ImmutableArrayExtensions|IGrouping|ILookup|Lookup)", ".*", Arguments),

        new(@"Math|MathF|Index|Range|IDisposable|CharEnumerator|Lazy|Buffers\.Binary\.BinaryPrimitives", ".*", Free),
        new(@"Nullable|(Value)?Tuple|TupleExtensions|Runtime\.CompilerServices\.StrongBox",
            @"\.ctor|Create|Deconstruct|get_\w+|GetValueOrDefault", Free),
        new("BitConverter", @"To(?!String)\w+|TryWriteBytes", Free),
        new(@"Object|Type|Reflection\.MemberInfo",
            @"\.ctor|GetType|GetTypeFromHandle|ReferenceEquals|MemberwiseClone|op_\w+|get_\w+", Free),
        new("Attribute", @"\.ctor", Free),
        new(@"FormattableString|Runtime\.CompilerServices\.FormattableStringFactory", ".*", Product),
        new("Activator", @"CreateInstance(?=\(\))", Free),
        new(@"Runtime\.CompilerServices\.Unsafe", "As|AsRef|Add|SizeOf|BitCast|SkipInit", Free),
        new(@"Runtime\.CompilerServices\.RuntimeHelpers", "InitializeArray|CreateSpan|EnsureSufficientExecutionStack", Free),
        new(@"Runtime\.CompilerServices\.RuntimeHelpers", "GetSubArray", Linear),
        new(@"Runtime\.InteropServices\.(Memory|Collections|ImmutableCollections)Marshal",
            @"As\w+|Cast|Create\w*Span|Get\w+|Read|Write", Free),
        new("Object|IEquatable|IComparable", "Equals|GetHashCode|CompareTo", Linear),
        new("Object|ValueType", "ToString|Equals|GetHashCode", Arguments),
        new("Random", ".*", Arguments with { Count = "length" }),
        new(@"Boolean|Char|S?Byte|U?Int\d+|U?IntPtr|Half|Single|Double|Decimal|Enum|Guid|Nullable|(Value)?Tuple|HashCode", ".*", Arguments),
        new(@"TimeSpan|DateTime|DateTimeOffset|DateOnly|TimeOnly", ".*", Arguments),
        new(@"Convert|BitConverter|StringComparer|I\w*(Formattable|Parsable)", ".*", Arguments),
        new(@"Numerics\.\w+|Runtime\.Intrinsics\.Vector\d+|Text\.(\w*Encoding|\w*Rune\w*|Ascii|Unicode\.Utf8)|Buffers\.SearchValues",
            ".*", Arguments),
        new(@"Globalization\.(CultureInfo|CharUnicodeInfo|TextInfo)", ".*", Arguments),
        new(@"Security\.Cryptography\.(SHA\d+|MD5)", "(Try)?HashData", Arguments),
    ];

    private readonly Dictionary<MethodReference, Cost> _known = [];

    public Cost CostOf(MethodReference call)
    {
        var open = call.GetElementMethod();
        if (!_known.TryGetValue(open, out var cost))
            _known[open] = cost = Classify(open);
        return cost.Growth == Growth.Unbounded && IsTrusted(call.DeclaringType) ? Free : cost;
    }

    private bool IsTrusted(TypeReference type) =>
        trusted.Any(name => Regex.IsMatch(type.OpenName(), $"^{Regex.Escape(name)}($|[./`])"));

    private Cost Classify(MethodReference call)
    {
        if (call.DeclaringType.IsArray || call.DeclaringType.IsDelegate() && call.Name is ".ctor" or "Invoke")
            return Free;
        if (call.Find<MethodDefinition>() is not { } method)
            return Unguarded;
        if (method.IsPInvokeImpl)
            return Refused("Native code cannot be interrupted. Write it in C#.", Hazard.Wait);
        if (method.Module == module)
            return Free;

        var assembly = method.Module.Assembly.Name.Name;
        if (assembly.StartsWith("PlanetarySurvival.", StringComparison.Ordinal))
            return Arguments;
        if (!method.DeclaringType.FullName.StartsWith("System.", StringComparison.Ordinal))
            return HasGuards(method) ? Free : Unguarded;

        var type = Regex.Replace(method.DeclaringType.FullName["System.".Length..], @"`\d+", "");
        var member = $"{method.Name}({string.Join(',', method.Parameters.Select(parameter => parameter.Name))})";
        return Array.Find(Table, row => row.Matches(type, member))?.Cost ?? Unknown;
    }

    private static bool HasGuards(MethodDefinition method) => method.Module.HasTypeReference($"{Guards.Library}.HandlerGuard") ||
        !method.IsVirtual && Guards.IsStraight(method) &&
        method.Module.Assembly.CustomAttributes.All(one => one.AttributeType.Name != "ReferenceAssemblyAttribute");

    private static Cost Refused(string remedy, Hazard hazard = Hazard.Work) => new(Growth.Unbounded, Remedy: remedy, Hazard: hazard);

    private sealed class Row(string types, string members, Cost cost)
    {
        private readonly Regex _types = new($"^({types})$");
        private readonly Regex _members = new($@"^({members})\(");

        public Cost Cost => cost;

        public bool Matches(string type, string member) => _types.IsMatch(type) && _members.IsMatch(member);
    }
}
