using Mono.Cecil;

namespace PlanetarySurvival.Weaver;

/// <summary>Answers questions about the types in signatures.</summary>
internal static class Signatures
{
    public const string Sequence = "System.Collections.Generic.IEnumerable`1";

    // Ends the walk through a class that is generic over an ever larger type.
    private const int NestingMax = 16;

    /// <summary>The full name without type arguments.</summary>
    public static string OpenName(this TypeReference type) => (type is GenericInstanceType generic ? generic.ElementType : type).FullName;

    public static TypeReference[] TypeArguments(this MemberReference member) =>
        member is IGenericInstance instance ? [.. instance.GenericArguments] : [];

    /// <summary>Null if the compiler was not given its assembly.</summary>
    public static T? Find<T>(this MemberReference member)
        where T : class, IMemberDefinition
    {
        try
        {
            return member.Resolve() as T;
        }
        catch (AssemblyResolutionException)
        {
            return null;
        }
    }

    public static bool IsDelegate(this TypeReference type) =>
        !type.IsArray && type.Find<TypeDefinition>()?.BaseType?.FullName == "System.MulticastDelegate";

    /// <summary>The type that a parameter or result has in one call.</summary>
    public static TypeReference In(this TypeReference type, MethodReference call) =>
        Substitute(type, call.DeclaringType.TypeArguments(), call.TypeArguments(), call.Module);

    /// <summary>The <c>T</c> of a type that implements <c>IEnumerable&lt;T&gt;</c>; otherwise null.</summary>
    public static TypeReference? ItemType(this TypeReference type, ModuleDefinition module)
    {
        if (type.OpenName() == Sequence)
            return type.TypeArguments()[0];

        var sequence = type.Find<TypeDefinition>()?.Interfaces.FirstOrDefault(one => one.InterfaceType.OpenName() == Sequence);
        return sequence is null ? null : Substitute(sequence.InterfaceType.TypeArguments()[0], type.TypeArguments(), [], module);
    }

    /// <summary>
    /// The bytes of a variable, without padding. Reference assemblies hide the fields of .NET's structs, which are small.
    /// </summary>
    public static double EstimateSize(this TypeReference type, int nesting = 0) => type.MetadataType switch
    {
        MetadataType.Boolean or MetadataType.Byte or MetadataType.SByte => 1,
        MetadataType.Char or MetadataType.Int16 or MetadataType.UInt16 => 2,
        MetadataType.Int32 or MetadataType.UInt32 or MetadataType.Single => 4,
        _ => type is { IsValueType: true, IsPrimitive: false } ? type.EstimateFieldsSize(nesting) : 8,
    };

    /// <summary>The bytes of a struct or of an instance of a class.</summary>
    public static double EstimateFieldsSize(this TypeReference type, int nesting = 0)
    {
        if (nesting > NestingMax || type.Find<TypeDefinition>() is not { } definition)
            return 8;

        var arguments = type.TypeArguments();
        var bytes = definition.Fields.Where(field => !field.IsStatic)
            .Sum(field => Substitute(field.FieldType, arguments, [], module: null).EstimateSize(nesting + 1));
        var inlineArray = definition.CustomAttributes.FirstOrDefault(one => one.AttributeType.Name == "InlineArrayAttribute");
        return Math.Max(definition.ClassSize, bytes * (inlineArray?.ConstructorArguments[0].Value as int? ?? 1));
    }

    private static TypeReference Substitute(TypeReference type, TypeReference[] ofType, TypeReference[] ofMethod, ModuleDefinition? module)
    {
        switch (type)
        {
            case GenericParameter parameter:
                return (parameter.Type == GenericParameterType.Type ? ofType : ofMethod).ElementAtOrDefault(parameter.Position) ?? type;
            case GenericInstanceType generic:
                var instance = new GenericInstanceType(Inner(generic.ElementType));
                foreach (var argument in generic.GenericArguments)
                    instance.GenericArguments.Add(Inner(argument));
                return instance;
            case ArrayType array:
                return array.IsVector ? new ArrayType(Inner(array.ElementType)) : new ArrayType(Inner(array.ElementType), array.Rank);
            case ByReferenceType reference:
                return new ByReferenceType(Inner(reference.ElementType));
            case PointerType pointer:
                return new PointerType(Inner(pointer.ElementType));
            case IModifierType modified:
                return Inner(modified.ElementType);
            default:
                return module?.ImportReference(type) ?? type;
        }

        TypeReference Inner(TypeReference part) => Substitute(part, ofType, ofMethod, module);
    }
}
