using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>The units of every item type: an <see cref="Players.Inventory"/> and a <see cref="Players.Bag"/> behind one indexer.</summary>
public record struct Stock
{
    private Inventory _inventory;

    /// <summary>Joins both parts.</summary>
    public Stock(in Inventory inventory, Bag bag = default)
    {
        _inventory = inventory;
        Bag = bag;
    }

    /// <summary>The first 32 items.</summary>
    public readonly Inventory Inventory => _inventory;

    /// <summary>The other items.</summary>
    public Bag Bag { readonly get; private set; }

    /// <summary>Whether it holds nothing.</summary>
    public readonly bool IsEmpty => Bag.IsEmpty && _inventory.Total == 0;

    /// <summary>The maximum encoded size in bytes.</summary>
    public readonly int SizeMax => Inventory.SizeMax + Bag.Size;

    /// <summary>The units of an item. Setting those of a structure type's number throws.</summary>
    public uint this[ItemId item]
    {
        readonly get => item.Number < Inventory.ItemCount ? _inventory[item.Number] : Bag[item];
        set
        {
            if (item.Number < Inventory.ItemCount)
                _inventory[item.Number] = value;
            else
                Bag = Bag.With(item, value);
        }
    }

    /// <summary>Whether it holds at least the given items, a number of times over.</summary>
    public readonly bool Covers(in Stock items, uint times = 1)
    {
        foreach (var (item, units) in items)
        {
            if (this[item] < (ulong)units * times)
                return false;
        }

        return true;
    }

    /// <summary>Adds items a number of times. The caller ensures that no count overflows.</summary>
    public void Add(in Stock items, uint times = 1)
    {
        foreach (var (item, units) in items)
            this[item] += units * times;
    }

    /// <summary>Removes items a number of times, or all that there is of those that it holds less of.</summary>
    public void Remove(in Stock items, uint times = 1)
    {
        foreach (var (item, units) in items)
            this[item] -= (uint)Math.Min(this[item], (ulong)units * times);
    }

    /// <summary>Writes the inventory, then the bag.</summary>
    public readonly void Write(ref WireWriter writer)
    {
        _inventory.Write(ref writer);
        Bag.Write(ref writer);
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static Stock Read(ref WireReader reader) => new(Inventory.Read(ref reader), Bag.Read(ref reader));

    /// <summary>Enumerates the item types of which there is at least one unit, in ascending order. Later changes do not affect it.</summary>
    public readonly Enumerator GetEnumerator() => new(this);

    /// <summary>See <see cref="GetEnumerator"/>.</summary>
    public struct Enumerator
    {
        private readonly Stock _stock;
        private int _next;

        internal Enumerator(in Stock stock) => _stock = stock;

        /// <summary>An item type and its units.</summary>
        public (ItemId Item, uint Units) Current { get; private set; }

        /// <summary>Advances to the next item type.</summary>
        public bool MoveNext()
        {
            while (_next < Inventory.ItemCount && _stock._inventory[_next] == 0)
                _next++;
            if (_next == Inventory.ItemCount + _stock.Bag.Entries.Length)
                return false;

            Current = _next < Inventory.ItemCount ? (new ItemId((ushort)_next), _stock._inventory[_next]) : _stock.Bag.Entries[_next - Inventory.ItemCount];
            _next++;
            return true;
        }
    }
}
