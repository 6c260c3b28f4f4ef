using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

/// <summary>
/// Where <see cref="GameContext.Post{TMessage}(EntityAddress, TMessage)"/> finds a recipient: a player anywhere, a named entity, or
/// another entity within 80 m of the place at which its address was taken. Components and messages may hold it; it takes 35 bytes.
/// </summary>
public readonly record struct EntityAddress
{
    internal const int Size = 35;

    /// <summary>Named entities are in the eight regions around the planet's centre, so they keep few regions active.</summary>
    private const long HomeUnits = 900 * WorldPosition.UnitsPerMetre;

    /// <summary>The recipient.</summary>
    public EntityId Id { get; internal init; }

    /// <summary>Where it was; the default for a player whose place is not known.</summary>
    public WorldPosition Place { get; internal init; }

    /// <summary>The type of a named entity; otherwise 0.</summary>
    internal ushort NamedType { get; init; }

    /// <summary>The address of an entity that a handler has just spawned at a place.</summary>
    public static EntityAddress Of(EntityId entity, WorldPosition place) => new() { Id = entity, Place = place };

    /// <summary>The address of a player, online or not.</summary>
    public static implicit operator EntityAddress(PlayerId player) => new() { Id = player };

    /// <summary>The address of a player, or of an entity at its present place.</summary>
    public static implicit operator EntityAddress(Entity entity) =>
        new() { Id = entity.Id, Place = entity.Place, NamedType = entity.NamedType };

    /// <summary>Reads one of the <see cref="Layout.Addresses"/> of a component, whose bytes may lack their trailing zeros.</summary>
    internal static EntityAddress In(ReadOnlySpan<byte> component, int offset)
    {
        Span<byte> bytes = stackalloc byte[Size];
        component[Math.Min(offset, component.Length)..Math.Min(offset + Size, component.Length)].CopyTo(bytes);
        var reader = new WireReader(bytes);
        return new EntityAddress
        {
            Id = new EntityId(reader.UInt64(), reader.Byte() != 0),
            Place = new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64()),
            NamedType = reader.UInt16(),
        };
    }

    /// <summary>Id and place are stored, so neither may ever be derived differently.</summary>
    internal static EntityAddress Named(ushort type, string name)
    {
        var key = string.Join(' ', name.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)).ToUpperInvariant();
        var hash = SHA256.HashData([(byte)type, (byte)(type >> 8), .. Encoding.UTF8.GetBytes(key)]);
        var id = new EntityId(Math.Max(1, BinaryPrimitives.ReadUInt64LittleEndian(hash)), IsPlayer: false);
        return new EntityAddress { Id = id, Place = new WorldPosition(Axis(8), Axis(12), Axis(16)), NamedType = type };

        long Axis(int offset) => BinaryPrimitives.ReadUInt32LittleEndian(hash.AsSpan(offset)) % (2 * HomeUnits) - HomeUnits;
    }
}
