using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>
/// Divides a client's bandwidth: first the entities in focus, then streams, then the far tier, then the other slots. All rates are in bits
/// a tick.
/// </summary>
internal struct ViewBudget()
{
    /// <summary>The rest of the bandwidth is for bursts.</summary>
    private const float PlannedShare = 0.95f;

    /// <summary>What is planned of a snapshot, however narrow the link.</summary>
    private const float SnapshotBitsMin = 80;

    /// <summary>The cost of the focus is smoothed over so many looks, because the edge of the view moves with it.</summary>
    private const float FocusLooks = 8;

    /// <summary>A sudden drop of the bandwidth, as in a stall of Wi-Fi, takes nothing out of the view for about a second.</summary>
    private const int DropLooks = 12;

    private float _ownBits = 200;

    /// <summary>What one update of all entities in focus takes. At first it is that of six players in VR.</summary>
    private float _focusBits = 640;

    /// <summary>What the focus leaves, without short drops.</summary>
    private float _steady;

    private int _droppedLooks;

    /// <summary>The interval of the entities in focus.</summary>
    public byte FocusTicks { get; private set; }

    /// <summary>The factor by which the intervals of the others are stretched, so that they fit. It is at least 1.</summary>
    public float Stretch { get; private set; } = 1;

    public float SlotBits { get; private set; }

    public float FarBits { get; private set; }

    public int FarPlayers { get; private set; }

    public StreamBudget Streams { get; } = new();

    /// <summary>What the focus leaves of a share.</summary>
    public readonly float SpareOf(in SnapshotShare share) => Math.Max(AllOf(share) - _focusBits / Math.Max(FocusTicks, share.Interval), 0);

    /// <summary>Notes what header and own state took of a snapshot.</summary>
    public void NoteOwn(int bits) => _ownBits += (bits - _ownBits) / 32;

    /// <param name="share">The size and interval of the client's snapshots.</param>
    /// <param name="inRange">The number of entities in each group.</param>
    /// <param name="viewer">The client.</param>
    /// <param name="quotas">Is told what the slots may carry.</param>
    /// <param name="tick">The present tick.</param>
    public void Divide(in SnapshotShare share, ReadOnlySpan<int> inRange, in Viewer viewer, ViewQuotas quotas, uint tick)
    {
        var all = AllOf(share);
        FocusTicks = Math.Clamp(FocusTicks, FocusTicksAt(_focusBits / all), FocusTicksAt(1.2f * _focusBits / all));
        var spare = SpareOf(share);
        _droppedLooks = spare < 0.9f * _steady ? (_droppedLooks + 1) % DropLooks : 0;
        _steady = _droppedLooks == 0 ? spare : _steady;
        Streams.Follow(_steady, tick);
        var steady = _steady - Streams.TakenOf(_steady);
        all -= Streams.TakenOf(spare);
        spare -= Streams.TakenOf(spare);

        // In a crowd, the slots leave the far tier its whole share, used or not. More exact players would cost more than they show.
        var reservedFor = viewer is { HasFarTier: true, IsInCrowd: true } ? Scene.EntitiesMax : FarPlayers;
        quotas.Divide(inRange, steady - FarFeed.BitsFor(reservedFor, steady));
        var withoutSlot = inRange[(int)EntityGroup.Players] - quotas[EntityGroup.Players];
        FarPlayers = viewer.HasFarTier ? Math.Min(withoutSlot, FarFeed.PlayersMax(steady)) : 0;
        FarBits = FarFeed.BitsFor(FarPlayers, spare);
        SlotBits = all - FarFeed.BitsFor(Math.Max(reservedFor, FarPlayers), spare);
    }

    /// <param name="focusBits">What one update of all entities in focus takes now.</param>
    /// <param name="wanted">What all slots need at their present intervals.</param>
    public void NoteDemand(float focusBits, float wanted)
    {
        _focusBits += (focusBits - _focusBits) / FocusLooks;
        Stretch = Math.Clamp(Stretch * (0.5f + 0.5f * wanted / SlotBits), 1, 20);
    }

    private readonly float AllOf(in SnapshotShare share) =>
        Math.Max(PlannedShare * share.Bits - _ownBits, SnapshotBitsMin) / share.Interval;

    /// <summary>Entities in focus may take 35 % of the bandwidth for 90 Hz, and 60 % for a lower rate.</summary>
    /// <param name="share">What they would take of it at 90 Hz.</param>
    private static byte FocusTicksAt(float share) => share switch { <= 0.35f => 1, <= 1.2f => 2, <= 2.4f => 4, _ => 8 };
}
