using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client.Components;

/// <summary>What the servers have sent of the game: whether the world runs it, the player's bag, and the components of the entities in view.</summary>
internal sealed class KnownComponents(GameDefinition? game)
{
    private readonly Dictionary<EntityId, Entry> _entries = [];
    private readonly Stack<Entry> _spares = new();

    public GameDefinition? Game { get; set; } = game;

    /// <summary>Whether a server has answered the hello.</summary>
    public bool IsActive { get; private set; }

    public GameContent Content => IsActive ? Game!.Content : GameContent.Standard;

    public Bag Bag { get; private set; }

    public KnownMovement Movement { get; } = new();

    /// <summary>The structures that the last message made passable or solid.</summary>
    public List<BodyId> Toggled { get; } = [];

    public ReadOnlySpan<byte> Of(EntityId id) => _entries.TryGetValue(id, out var entry) ? entry.Bytes.AsSpan(0, entry.Length) : default;

    public bool Has(EntityId id) => _entries.ContainsKey(id);

    /// <summary>Whether one of the player's components has the address of a named entity. Only those are sent to it.</summary>
    public bool HasAddressOf(EntityId named, PlayerId own)
    {
        foreach (var component in Game?.PlayersAddresses ?? [])
        {
            var bytes = ComponentBlock.Find(Of(own), component.Number);
            foreach (var offset in component.Addresses)
            {
                if (EntityAddress.In(bytes, offset) is { NamedType: > 0 } address && address.Id == named)
                    return true;
            }
        }

        return false;
    }

    public bool IsPassable(BodyId structure) => _entries.Count > 0 && _entries.GetValueOrDefault(structure) is { IsPassable: true };

    /// <summary>Takes a <see cref="MessageKind.ComponentUpdates"/> message. False if it is malformed, or no hello was sent.</summary>
    public bool TryTake(ReadOnlySpan<byte> message, PlayerId own)
    {
        Toggled.Clear();
        var reader = new WireReader(message[1..]);
        while (Game is not null && reader.Remaining > 0 && !reader.Failed)
        {
            var update = ComponentUpdate.Read(ref reader);
            if (!reader.Failed)
                Take(update, own);
        }

        return Game is not null && reader.Complete;
    }

    /// <summary>Takes the state of a listed structure.</summary>
    public void TakeStructure(in ComponentUpdate state)
    {
        Toggled.Clear();
        if (Game is not null)
            Take(state, own: default);
    }

    /// <summary>Forgets the entities that were out of view at this call and the previous one. Components can arrive before their entity.</summary>
    public void Sweep(Func<EntityId, bool> isInView)
    {
        foreach (var (id, entry) in _entries)
        {
            var wasMissed = entry.IsMissed;
            entry.IsMissed = !isInView(id);
            if (wasMissed && entry.IsMissed && _entries.Remove(id))
                _spares.Push(entry);
        }
    }

    /// <summary>The next login may be to another world.</summary>
    public void Clear()
    {
        _entries.Clear();
        IsActive = false;
        Bag = default;
        Movement.Follow([]);
    }

    private void Take(in ComponentUpdate update, PlayerId own)
    {
        var id = new EntityId(update.Id, update.IsPlayer);
        if (update.IsPassable != (_entries.TryGetValue(id, out var entry) && entry.IsPassable))
            Toggled.Add(new BodyId(update.Id));
        if (entry is null)
            _entries.Add(id, entry = _spares.TryPop(out var spare) ? spare : new Entry());
        if (entry.Bytes.Length < update.Components.Length)
            entry.Bytes = new byte[2 * update.Components.Length];

        update.Components.CopyTo(entry.Bytes);
        entry.Length = update.Components.Length;
        entry.IsPassable = update.IsPassable;
        entry.IsMissed = false;
        IsActive = true;
        if (id != own)
            return;

        Bag = update.Bag;
        Movement.Follow(update.Components);
    }

    private sealed class Entry
    {
        public byte[] Bytes { get; set; } = [];

        public int Length { get; set; }

        public bool IsPassable { get; set; }

        public bool IsMissed { get; set; }
    }
}
