using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Rules;

/// <summary>The components that a handler has opened, decoded at fixed addresses so that references to them stay valid.</summary>
internal sealed class ComponentScratch
{
    private readonly byte[]?[] _memory = new byte[]?[byte.MaxValue + 1];
    private readonly List<Layout> _opened = [];
    private readonly byte[] _block = new byte[ComponentBlock.PlayerBytesMax];
    private int _length;

    /// <summary>The encoded components; with the handler's changes after <see cref="Close"/>.</summary>
    public ReadOnlySpan<byte> Block => _block.AsSpan(0, _length);

    public void Begin(ReadOnlySpan<byte> block)
    {
        _opened.Clear();
        block.CopyTo(_block);
        _length = block.Length;
    }

    public Span<byte> Open(Layout component)
    {
        var memory = _memory[component.Number] ??= new byte[component.MemorySize];
        if (!_opened.Contains(component))
        {
            component.Decode(ComponentBlock.Find(Block, component.Number), memory);
            _opened.Add(component);
        }

        return memory;
    }

    /// <summary>Whether it has bytes that the game has retired or replaced.</summary>
    public static bool IsOutdated(ReadOnlySpan<byte> block, GameDefinition game, EntityType? type)
    {
        foreach (var number in game.Retired)
        {
            if (!ComponentBlock.Find(block, number).IsEmpty)
                return true;
        }

        foreach (var replacement in game.Replacements)
        {
            if (type?.Has(replacement.New) == true && !ComponentBlock.Find(block, replacement.Old.Number).IsEmpty)
                return true;
        }

        return false;
    }

    /// <summary>Deletes those bytes, and calls the game's code for the replaced ones.</summary>
    public void Upgrade(GameDefinition game, EntityType? type)
    {
        foreach (var number in game.Retired)
            ComponentBlock.Remove(_block, ref _length, number);
        foreach (var (_, old, component, convert) in game.Replacements)
        {
            if (type?.Has(component) != true || ComponentBlock.Find(Block, old.Number) is not { IsEmpty: false } bytes)
                continue;

            convert(bytes, Open(component));
            ComponentBlock.Remove(_block, ref _length, old.Number);
        }
    }

    /// <summary>Replaces the first bytes of a player's component 0.</summary>
    public void SetReserved(ReadOnlySpan<byte> bytes)
    {
        if (!ComponentBlock.TrySet(_block, ref _length, 0, bytes))
            throw new InvalidOperationException($"The player's components leave no room: the limit is {_block.Length} bytes.");
    }

    public void SetItems(in Stock items)
    {
        if (!HeldItems.TrySet(_block.AsSpan(0, ComponentBlock.EntityBytesMax), ref _length, items))
            throw new InvalidOperationException("The items do not fit beside the entity's components.");
    }

    public void SetExpiry(uint expiry)
    {
        if (!Expiry.TrySet(_block.AsSpan(0, ComponentBlock.EntityBytesMax), ref _length, expiry))
            throw new InvalidOperationException("The lifetime does not fit beside the entity's components.");
    }

    /// <exception cref="InvalidOperationException">They do not fit beside the stored components that this build does not know.</exception>
    public void Close(int bytesMax)
    {
        Span<byte> encoded = stackalloc byte[Layout.ComponentBytesMax];
        foreach (var component in _opened)
        {
            component.EncodeMemory(_memory[component.Number], encoded);
            if (!ComponentBlock.TrySet(_block.AsSpan(0, bytesMax), ref _length, component.Number, encoded[..component.Size]))
                throw new InvalidOperationException($"{component.Name} does not fit beside the entity's other components: the limit is {bytesMax} bytes.");
        }
    }
}
