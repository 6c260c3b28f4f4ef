using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

// Orders that name a reply: a message that is posted to the handler's player or entity when the order has ended.
public abstract partial class GameContext
{
    private protected enum StructureChange
    {
        Damage,
        Mend,
        Remove,
    }

    /// <summary>
    /// In the handler of an order's reply: <see cref="ActionRefusal.None"/> if the order was carried out, or why it was not.
    /// <see cref="SenderAddress"/> is the structure, also one that was just built.
    /// </summary>
    public abstract ActionRefusal Outcome { get; }

    /// <summary>Like <see cref="Dig(WorldPosition, double, PlayerId)"/>, with a reply that has an <see cref="Outcome"/>.</summary>
    public void Dig<TMessage>(WorldPosition place, double radiusMetres, PlayerId by, TMessage reply)
        where TMessage : unmanaged => Edit(place, radiusMetres, null, by, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Fill(WorldPosition, double, Material, PlayerId)"/>, with a reply.</summary>
    public void Fill<TMessage>(WorldPosition place, double radiusMetres, Material material, PlayerId by, TMessage reply)
        where TMessage : unmanaged => Edit(place, radiusMetres, material, by, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Damage(Entity, uint, PlayerId)"/>, with a reply.</summary>
    public void Damage<TMessage>(Entity structure, uint points, PlayerId by, TMessage reply)
        where TMessage : unmanaged =>
        Order(StructureChange.Damage, structure, points, by, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Mend(Entity, uint, PlayerId)"/>, with a reply.</summary>
    public void Mend<TMessage>(Entity structure, uint points, PlayerId by, TMessage reply)
        where TMessage : unmanaged =>
        Order(StructureChange.Mend, structure, points, by, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Remove(Entity, PlayerId)"/>, with a reply.</summary>
    public void Remove<TMessage>(Entity structure, PlayerId by, TMessage reply)
        where TMessage : unmanaged =>
        Order(StructureChange.Remove, structure, 0, by, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Build(string, WorldPosition, double, PlayerId)"/>, with a reply.</summary>
    public void Build<TMessage>(string type, WorldPosition place, double degrees, PlayerId owner, TMessage reply)
        where TMessage : unmanaged =>
        Build(type, place, degrees, owner, price: default, ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Like <see cref="Build(string, WorldPosition, double, PlayerId, string, uint)"/>, with a reply.</summary>
    public bool Build<TMessage>(string type, WorldPosition place, double degrees, PlayerId owner, string item, uint units, TMessage reply)
        where TMessage : unmanaged =>
        Build(type, place, degrees, owner, (Content.ItemNamed(item).Id, units), ReplyOf(reply, stackalloc byte[Layout.MessageBytesMax]));

    /// <summary>Fills with a material, or digs without one.</summary>
    private protected abstract void Edit(WorldPosition place, double radiusMetres, Material? material, PlayerId by, Reply reply);

    private protected abstract void Order(StructureChange change, in Entity structure, uint points, PlayerId by, Reply reply);

    private Reply ReplyOf<TMessage>(TMessage message, Span<byte> buffer)
        where TMessage : unmanaged
    {
        var layout = Game.LayoutOf<TMessage>(Layout.Roles.Message);
        return new Reply(layout.Number, layout.Encode(message, buffer));
    }

    /// <summary>The default is none.</summary>
    private protected readonly ref struct Reply(byte number, ReadOnlySpan<byte> bytes)
    {
        public byte Number { get; } = number;

        public ReadOnlySpan<byte> Bytes { get; } = bytes;
    }
}
