using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>What a player has beyond the released record: components, a bag, the mailbox cursor and a pending teleport.</summary>
/// <remarks><code>
/// offset  size  field
///      0     8  MailNumber
///      8     1  Destination  0: none; 1: a place; 2: a spawn point; plus 128 if a LastOrder follows
///      9  0/24  its X, Y, Z
///      .   0/8  LastOrder
///      .     n  Bag
///      .     n  Components   see ComponentBlock
/// </code></remarks>
internal sealed class PlayerGameState
{
    private const int HeaderSizeMax = 41;
    private const int LastOrderFlag = 128;

    private byte[] _components = [];
    private int _componentsLength;
    private byte[] _encoded = [];
    private int _encodedLength = -1;
    private PlayerExtension? _extension;

    /// <summary>The number of the last mail whose items the player has.</summary>
    public ulong MailNumber { get; set => Set(ref field, value); }

    /// <summary>Where the game has sent the player. It is cleared in the log entry of the landing.</summary>
    public Teleport? Destination { get; set => Set(ref field, value); }

    /// <summary>The last <c>TeleportOrder</c> that was carried out; 0 for none. The database may not know of that yet.</summary>
    public ulong LastOrder { get; set => Set(ref field, value); }

    public Bag Bag { get; set => Set(ref field, value); }

    public ReadOnlySpan<byte> Components
    {
        get => _components.AsSpan(0, _componentsLength);
        set
        {
            if (value.SequenceEqual(Components))
                return;

            if (_components.Length == 0)
                _components = new byte[ComponentBlock.PlayerBytesMax];
            value.CopyTo(_components);
            _componentsLength = value.Length;
            NoteChange();
        }
    }

    /// <summary>Whether the player's last log entry has this state.</summary>
    public bool IsLogged { get; set; }

    /// <summary>The encoding, valid until the next change.</summary>
    public ReadOnlySpan<byte> Encoded
    {
        get
        {
            if (_encodedLength < 0)
                _encodedLength = Encode();
            return _encoded.AsSpan(0, _encodedLength);
        }
    }

    /// <summary>An immutable copy of <see cref="Encoded"/>.</summary>
    public PlayerExtension Extension => _extension ??= new PlayerExtension(Encoded);

    /// <summary>Null if the bytes are malformed.</summary>
    public static PlayerGameState? TryRead(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return new PlayerGameState();

        var reader = new WireReader(bytes);
        var (mail, flags) = (reader.UInt64(), reader.Byte());
        var kind = flags & ~LastOrderFlag;
        var destination = kind == 0 ? null : new Teleport(0, reader.Place(), IsToSpawn: kind == 2);
        var lastOrder = (flags & LastOrderFlag) == 0 ? 0 : reader.UInt64();
        var bag = Bag.Read(ref reader);
        var components = reader.Bytes(reader.Remaining);
        return reader.Failed || kind > 2 || components.Length > ComponentBlock.PlayerBytesMax || !ComponentBlock.IsValid(components)
            ? null
            : new() { MailNumber = mail, Destination = destination, LastOrder = lastOrder, Bag = bag, Components = components };
    }

    /// <exception cref="InvalidDataException">The extension is malformed.</exception>
    public static PlayerGameState Of(PlayerExtension extension) =>
        TryRead(extension.Bytes) ?? throw new InvalidDataException($"A player's game state of {extension.Bytes.Length} bytes is malformed.");

    /// <summary>Stores a result of <see cref="Mobility.After"/>, which never needs more room than there was.</summary>
    public void Update(in Mobility mobility)
    {
        var component = mobility.Replace(Components, stackalloc byte[Mobility.ExtendedSize]);
        if (!ComponentBlock.TrySet(_components, ref _componentsLength, 0, component))
            throw new InvalidOperationException($"{mobility} does not fit into components of {_componentsLength} bytes.");
        NoteChange();
    }

    /// <summary>Forgets the pushes that have not begun.</summary>
    public void CancelPushes()
    {
        if (Mobility.In(Components) is { IsPushed: true } mobility)
            Update(mobility.WithoutPushes());
    }

    private int Encode()
    {
        if (MailNumber == 0 && Destination is null && LastOrder == 0 && Bag.IsEmpty && Components.IsEmpty)
            return 0;

        if (_encoded.Length < HeaderSizeMax + Bag.Size + Components.Length)
            _encoded = new byte[HeaderSizeMax + 2 * Bag.Size + ComponentBlock.PlayerBytesMax];
        var writer = new WireWriter(_encoded);
        writer.UInt64(MailNumber);
        writer.Byte((byte)((Destination is null ? 0 : Destination.IsToSpawn ? 2 : 1) | (LastOrder == 0 ? 0 : LastOrderFlag)));
        if (Destination is { Place: var place })
            writer.Put(place);

        if (LastOrder != 0)
            writer.UInt64(LastOrder);
        Bag.Write(ref writer);
        writer.Bytes(Components);
        return writer.Length;
    }

    private void Set<T>(ref T stored, T value)
    {
        if (EqualityComparer<T>.Default.Equals(stored, value))
            return;

        stored = value;
        NoteChange();
    }

    private void NoteChange()
    {
        _encodedLength = -1;
        _extension = null;
        IsLogged = false;
    }
}
