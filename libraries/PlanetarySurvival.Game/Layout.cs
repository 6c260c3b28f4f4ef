using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Game;

/// <summary>
/// The fields of a component, action or message, and their encoding: in declaration order, little-endian and without padding. Missing bytes read as zero, so
/// appending a field needs no migration.
/// </summary>
internal sealed class Layout
{
    public const int ComponentBytesMax = byte.MaxValue;
    public const int ActionBytesMax = 64;
    public const int MessageBytesMax = 128;

    /// <summary>In memory, a field can be followed by up to seven bytes of padding.</summary>
    public const int MemoryBytesMax = 8 * ComponentBytesMax;

    private static readonly Type[] FieldTypes =
    [
        typeof(bool), typeof(byte), typeof(sbyte), typeof(char), typeof(short), typeof(ushort), typeof(int), typeof(uint), typeof(float),
        typeof(long), typeof(ulong), typeof(double), typeof(ShortText),
    ];

    private readonly Field[] _fields;

    private Layout(Type type, int memorySize)
    {
        Name = type.Name;
        MemorySize = memorySize;
        MayExpire = type.GetCustomAttribute<MessageAttribute>()?.MayExpire == true;
        (Role, Number, Seen, var bytesMax) = type.GetCustomAttributes().Select(Describe).OfType<(string, byte, Seen, int)>().ToArray() is [var one]
            ? one
            : throw Wrong("needs exactly one of the attributes [Component], [Action] and [Message]");
        if (Number == 0)
            throw Wrong("has the number 0: expected 1 to 255");
        if (memorySize > MemoryBytesMax)
            throw Wrong($"has {memorySize} bytes: the limit is {bytesMax}");

        // Without its fields, a struct of one byte would pass for an empty one.
        if (Declared(typeof(Probe), BindingFlags.Instance | BindingFlags.NonPublic) is [])
            throw Wrong("has lost its fields in a native build: set IlcGenerateCompleteTypeMetadata to true in the project");

        (_fields, var size, _) = Flatten(type, "");
        Size = _fields.Sum(field => field.Size);
        if (Size > bytesMax)
            throw Wrong($"has {Size} bytes: the limit is {bytesMax}");
        if (size != memorySize)
            throw Wrong("has a memory layout that cannot be stored: use only numbers, booleans, enums, inline arrays and plain structs of those");
    }

    /// <summary>A layout without a type, from the entries of <see cref="Fields"/>. Its memory is its encoding.</summary>
    public Layout(string role, byte number, string name, Seen seen, IEnumerable<(string Name, string Type)> fields)
    {
        Role = role;
        Number = number;
        Name = name;
        Seen = seen;
        var all = new List<Field>();
        foreach (var field in fields)
        {
            var type = Array.Find(FieldTypes, type => NameOf(type) == field.Type) ?? throw Wrong($"has a field of the type {field.Type}");
            all.Add(new Field(field.Name, type, Size, SizeOf(type) ?? ShortText.BytesMax));
            Size += all[^1].Size;
        }

        _fields = [.. all];
        MemorySize = Size;
        if (number == 0 || Size > (role == Roles.Action ? ActionBytesMax : ComponentBytesMax))
            throw Wrong($"cannot have the number {number} and {Size} bytes");
    }

    public string Name { get; }

    /// <summary>"component", "action" or "message".</summary>
    public string Role { get; }

    public byte Number { get; }

    public Seen Seen { get; }

    /// <summary>The encoded size in bytes.</summary>
    public int Size { get; }

    public int MemorySize { get; }

    /// <summary>Each field's name and type, in encoding order.</summary>
    public IEnumerable<(string Name, string Type)> Fields => _fields.Select(one => (one.Name, NameOf(one.Type)));

    /// <summary>The members of its enums: the field, counted from 1, the low 32 bits of a value, and the first name for that.</summary>
    public IEnumerable<(int Field, int Value, string Name)> Members => _fields
        .SelectMany((one, index) => Declared(one.Type, BindingFlags.Public | BindingFlags.Static)
            .Where(_ => one.Type.IsEnum)
            .Select(member => (Field: index + 1, Value: LowBits(member.GetRawConstantValue()!), member.Name)))
        .DistinctBy(member => (member.Field, member.Value));

    /// <summary>
    /// Where the encoding has an <see cref="EntityAddress"/>. They are found by name, which a layout without a type has too.
    /// </summary>
    public int[] Addresses => field ??=
    [
        .. from i in Enumerable.Range(0, _fields.Length)
           where _fields[i].Name.EndsWith($".{nameof(EntityAddress.NamedType)}", StringComparison.Ordinal) && i >= 5 &&
               _fields[i - 4].Name.EndsWith($".{nameof(EntityId.IsPlayer)}", StringComparison.Ordinal)
           let offset = _fields.Take(i + 1).Sum(one => one.Size) - EntityAddress.Size
           where offset >= 0
           select offset,
    ];

    /// <inheritdoc cref="MessageAttribute.MayExpire"/>
    public bool MayExpire { get; }

    /// <exception cref="InvalidOperationException">The type has another role, or cannot be stored.</exception>
    public static Layout Of<T>(string role)
        where T : unmanaged
    {
        var layout = LazyInitializer.EnsureInitialized(ref Cache<T>.Layout, static () => new Layout(typeof(T), Unsafe.SizeOf<T>()));
        return layout.Role == role ? layout : throw layout.Wrong($"cannot be used as {role}: it is marked as {layout.Role}");
    }

    public T Decode<T>(ReadOnlySpan<byte> bytes)
        where T : unmanaged
    {
        T value = default;
        Decode(bytes, MemoryMarshal.AsBytes(new Span<T>(ref value)));
        return value;
    }

    public void Decode(ReadOnlySpan<byte> bytes, Span<byte> memory)
    {
        memory.Clear();
        foreach (var field in _fields)
        {
            var length = Math.Min(field.Size, bytes.Length);
            bytes[..length].CopyTo(memory[field.Offset..]);
            bytes = bytes[length..];
        }
    }

    /// <summary>Writes <see cref="Size"/> bytes, and returns them.</summary>
    public Span<byte> Encode<T>(T value, Span<byte> bytes)
        where T : unmanaged
    {
        EncodeMemory(MemoryMarshal.AsBytes(new Span<T>(ref value)), bytes);
        return bytes[..Size];
    }

    public void EncodeMemory(ReadOnlySpan<byte> memory, Span<byte> bytes)
    {
        foreach (var field in _fields)
        {
            memory.Slice(field.Offset, field.Size).CopyTo(bytes);
            bytes = bytes[field.Size..];
        }
    }

    /// <summary>Whether there is any text in at least <see cref="Size"/> bytes.</summary>
    public bool HasText(ReadOnlySpan<byte> bytes)
    {
        foreach (var field in _fields)
        {
            if (field.Type == typeof(ShortText) && bytes[0] != 0)
                return true;
            bytes = bytes[field.Size..];
        }

        return false;
    }

    /// <summary>
    /// Whether at least <see cref="Size"/> bytes from a client hold only valid booleans, enums and text, and finite numbers.
    /// </summary>
    public bool IsValid(ReadOnlySpan<byte> bytes)
    {
        foreach (var field in _fields)
        {
            var value = 0UL;
            var own = bytes[..field.Size];
            own[..Math.Min(own.Length, sizeof(ulong))].CopyTo(MemoryMarshal.AsBytes(new Span<ulong>(ref value)));
            bytes = bytes[field.Size..];
            var isValid = field.Type == typeof(bool) ? value <= 1
                : field.Type == typeof(ShortText) ? ShortText.IsValid(own)
                : field.Type == typeof(double) ? double.IsFinite(BitConverter.UInt64BitsToDouble(value))
                : field.Type == typeof(float) ? float.IsFinite(BitConverter.UInt32BitsToSingle((uint)value))
                : !field.Type.IsEnum || field.Type.IsDefined(typeof(FlagsAttribute)) || Enum.IsDefined(field.Type, Enum.ToObject(field.Type, value));
            if (!isValid)
                return false;
        }

        return true;
    }

    private static (string Role, byte Number, Seen Seen, int BytesMax)? Describe(Attribute attribute) => attribute switch
    {
        ComponentAttribute component => (Roles.Component, component.Number, component.Seen, ComponentBytesMax),
        ActionAttribute action => (Roles.Action, action.Number, Seen.Never, ActionBytesMax),
        MessageAttribute message => (Roles.Message, message.Number, Seen.Never, MessageBytesMax),
        _ => null,
    };

    // Repeats the runtime's rules for sequential layout. The constructor compares the result with the real size.
    private (Field[] Fields, int Size, int Alignment) Flatten(Type type, string path)
    {
        if (SizeOf(type) is { } primitive)
            return ([new Field(path, type, 0, primitive)], primitive, primitive);
        if (type == typeof(ShortText))
            return ([new Field(path, type, 0, ShortText.BytesMax)], ShortText.BytesMax, 1);
        if (type == typeof(EntityAddress) && Role == Roles.Action)
            throw Wrong($"cannot have the address {path}, which a client could forge: use the action's target, or a name");
        if (type is not { IsValueType: true, IsPrimitive: false, IsLayoutSequential: true } || Nullable.GetUnderlyingType(type) is not null ||
            type.IsDefined(typeof(UnsafeValueTypeAttribute)))
            throw Wrong(path.Length == 0 ? "must have a sequential layout" : $"cannot store its field {path} of type {type.Name}");

        var members = Declared(type, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic);
        var parts = type.GetCustomAttribute<InlineArrayAttribute>() is { } array
            ? Enumerable.Range(0, array.Length).Select(i => (members[0].FieldType, Path: $"{path}[{i}]"))
            : members.Select(field => (field.FieldType, Path: $"{path}.{field.Name.Split('>')[0].TrimStart('<')}".TrimStart('.')));
        var packing = type.StructLayoutAttribute?.Pack is > 0 and var pack ? pack : sizeof(long);
        var (fields, size, alignment) = (new List<Field>(), 0, 1);
        foreach (var part in parts.Select(part => Flatten(part.FieldType, part.Path)))
        {
            var offset = Align(size, Math.Min(part.Alignment, packing));
            fields.AddRange(part.Fields.Select(field => field with { Offset = offset + field.Offset }));
            size = offset + part.Size;
            alignment = Math.Max(alignment, Math.Min(part.Alignment, packing));
        }

        return ([.. fields], Math.Max(1, Align(size, alignment)), alignment);

        static int Align(int offset, int alignment) => (offset + alignment - 1) / alignment * alignment;
    }

    // The order of the fields is the wire format. NativeAOT has no metadata tokens, but always returns that order.
    [UnconditionalSuppressMessage("Trimming", "IL2070", Justification = "The package's targets keep the fields, and Probe checks that.")]
    private static FieldInfo[] Declared(Type type, BindingFlags kinds) =>
        [.. type.GetFields(kinds).OrderBy(field => field.HasMetadataToken() ? field.MetadataToken : 0)];

    private static string NameOf(Type type) => type == typeof(ShortText) ? "Text" : Type.GetTypeCode(type).ToString();

    private static int LowBits(object value) =>
        (int)(value is ulong large ? (long)large : Convert.ToInt64(value, CultureInfo.InvariantCulture));

    private static int? SizeOf(Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.Boolean or TypeCode.Byte or TypeCode.SByte => 1,
        TypeCode.Char or TypeCode.Int16 or TypeCode.UInt16 => 2,
        TypeCode.Int32 or TypeCode.UInt32 or TypeCode.Single => 4,
        TypeCode.Int64 or TypeCode.UInt64 or TypeCode.Double => 8,
        _ => null,
    };

    private InvalidOperationException Wrong(string problem) => new($"{Name} {problem}.");

    internal static class Roles
    {
        public const string Component = "component";
        public const string Action = "action";
        public const string Message = "message";
    }

    private static class Cache<T>
    {
        public static Layout? Layout;
    }

    private readonly record struct Field(string Name, Type Type, int Offset, int Size);

    private readonly record struct Probe(byte Value);
}
