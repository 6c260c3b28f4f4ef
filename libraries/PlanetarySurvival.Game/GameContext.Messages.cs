using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game;

// Messages, and the items that they carry.
public abstract partial class GameContext
{
    /// <summary>In the handler of a message: who sent it.</summary>
    public abstract EntityId Sender { get; }

    /// <summary>In the handler of a message: where to post an answer.</summary>
    public abstract EntityAddress SenderAddress { get; }

    /// <summary>In the handler of a message: the items that came with it. They are among <see cref="Items"/> already.</summary>
    public abstract Stock Received { get; }

    /// <summary>Whether the world may have stored named entities under names that are not canonical.</summary>
    internal bool HasLiteralNames { get; set; }

    /// <summary>
    /// Sends a message to a player or entity within <see cref="RangeMetresMax"/>. Either the recipient's handlers or the handler of
    /// <see cref="GameBuilder.OnUndelivered"/> take effect, exactly once, whatever crashes. Messages can overtake each other.
    /// </summary>
    /// <remarks>
    /// It is undelivered if its player is teleported first, unless that player has sent it to itself, or it answers with items.
    /// </remarks>
    public void Send<TMessage>(EntityId to, TMessage message)
        where TMessage : unmanaged => Send(new EntityAddress { Id = to }, message, null, 0, isPosted: false);

    /// <summary>
    /// Sends a message together with some of <see cref="Items"/>. They reach the recipient or come back; if the sender is gone by then,
    /// they are put down. Returns false, and sends nothing, if there are fewer.
    /// </summary>
    public bool Send<TMessage>(EntityId to, TMessage message, string item, uint units)
        where TMessage : unmanaged => Send(new EntityAddress { Id = to }, message, item, units, isPosted: false);

    /// <summary>
    /// Like <see cref="Send{TMessage}(EntityId, TMessage)"/>, to anywhere on the planet. It takes up to a few seconds, and waits up to 30
    /// days for a player who is offline.
    /// </summary>
    public void Post<TMessage>(EntityAddress to, TMessage message)
        where TMessage : unmanaged => Send(to, message, null, 0, isPosted: true);

    /// <summary>Like <see cref="Send{TMessage}(EntityId, TMessage, string, uint)"/>, to anywhere on the planet.</summary>
    public bool Post<TMessage>(EntityAddress to, TMessage message, string item, uint units)
        where TMessage : unmanaged => Send(to, message, item, units, isPosted: true);

    /// <summary>
    /// Sets a timer: posts a message at a later time. It takes effect once, also where nobody plays, and late if the world was off. It
    /// cannot be cancelled, so let its handler check whether it still applies. It travels with its recipient, and is removed with it
    /// unless it holds items or has a handler of <see cref="GameBuilder.OnUndelivered"/>.
    /// </summary>
    /// <param name="to">The recipient, which may be <see cref="Self"/>.</param>
    /// <param name="message">The message.</param>
    /// <param name="at">A time like <see cref="Now"/>, at most a year ahead. One in the past means at once.</param>
    public void Post<TMessage>(EntityAddress to, TMessage message, long at)
        where TMessage : unmanaged => Send(to, message, null, 0, isPosted: true, at);

    /// <summary>
    /// Sets a timer that holds some of <see cref="Items"/> until it is due. Returns false, and sets none, if there are fewer.
    /// </summary>
    public bool Post<TMessage>(EntityAddress to, TMessage message, string item, uint units, long at)
        where TMessage : unmanaged => Send(to, message, item, units, isPosted: true, at);

    /// <summary>
    /// Returns the address of a named entity. Names are the same if their <see cref="CanonicalName"/>s differ only in case. A world that
    /// had named types before release 2.0 ignores only case and the amount of white space.
    /// </summary>
    /// <param name="type">Declared with <see cref="GameBuilder.Named"/>.</param>
    /// <param name="name">Any text.</param>
    public EntityAddress Named(string type, string name) => Game.TypeNamed(type) is { IsNamed: true } named
        ? EntityAddress.Named(named.Number, HasLiteralNames ? name : CanonicalName.OfText(name))
        : throw new ArgumentException($"{Game.Name} has no named entity type '{type}'.", nameof(type));

    private protected abstract bool Send(
        in EntityAddress to, Layout message, ReadOnlySpan<byte> payload, (ItemId Item, uint Units) items, bool isPosted, long? at);

    private bool Send<TMessage>(in EntityAddress to, TMessage message, string? item, uint units, bool isPosted, long? at = null)
        where TMessage : unmanaged
    {
        var layout = Game.LayoutOf<TMessage>(Layout.Roles.Message);
        var items = (item is null ? default : Content.ItemNamed(item).Id, units);
        return Send(to, layout, layout.Encode(message, stackalloc byte[Layout.MessageBytesMax]), items, isPosted, at);
    }
}
