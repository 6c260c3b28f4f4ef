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

    /// <summary>
    /// Calls the game's code for the replaced components. Their bytes are deleted afterwards, since several may read one.
    /// </summary>
    public void Upgrade(ComponentChanges changes, EntityType? type)
    {
        foreach (var number in changes.Retired)
            ComponentBlock.Remove(_block, ref _length, number);

        Span<byte> encoded = stackalloc byte[Layout.ComponentBytesMax];
        foreach (var replacement in type?.Replacements ?? [])
        {
            // An earlier link of a chain may have written it.
            var old = replacement.Old;
            old.EncodeMemory(Open(old), encoded);
            if (changes.MayRun(replacement) && encoded[..old.Size].ContainsAnyExcept((byte)0))
                replacement.Convert(encoded[..old.Size], Open(replacement.New));
        }

        foreach (var replacement in type?.Replacements ?? [])
        {
            if (!changes.MayRun(replacement))
                continue;

            _opened.Remove(replacement.Old);
            ComponentBlock.Remove(_block, ref _length, replacement.Old.Number);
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
