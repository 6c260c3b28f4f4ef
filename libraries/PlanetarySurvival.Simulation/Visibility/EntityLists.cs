using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// Sends the entities near a border to the server on its other side: those that move or change 30 times a second, and the whole list when
/// one came or went, and once a second. A long list that has not changed is only renewed, as long as the receiver confirms that it has it.
/// </summary>
internal sealed class EntityLists(TickContext context, OwnedRegions regions) : IFrameReceiver
{
    public const uint TicksPerBatch = 3;
    public const uint TicksPerList = ProtocolLimits.TickRate;

    /// <summary>A longer list is split.</summary>
    public const int FrameBytesMax = 800_000;

    private readonly Dictionary<(string Peer, RegionId Region), SentList> _sent = [];
    private readonly List<int> _rows = [];
    private readonly HashSet<BodyId> _linked = [];
    private uint _linksVersion;

    public void Register(FrameRouter frames) =>
        frames.On<EntitiesConfirmed>((from, in frame) => _sent.GetValueOrDefault((from, frame.Region))?.IsConfirmed = true);

    /// <summary>Sets whether the neighbours get a copy of a structure at any distance from the border.</summary>
    public void SendAlways(BodyId structure, bool isSent) =>
        _linksVersion += (isSent ? _linked.Add(structure) : _linked.Remove(structure)) ? 1u : 0;

    /// <summary>A link begins: what was sent on the last one may not have arrived.</summary>
    public void PeerUp() => _sent.Clear();

    /// <summary>Forgets what was sent across borders that no longer exist.</summary>
    public void FollowMap()
    {
        foreach (var (peer, region) in _sent.Keys)
        {
            if (regions.Of(region)?.Borders.Any(border => border.Peer == peer) != true)
                _sent.Remove((peer, region));
        }
    }

    public void Step()
    {
        if (context.Tick % TicksPerBatch != 0)
            return;

        foreach (var region in regions.Due)
        {
            foreach (var border in region.Borders)
            {
                if (region.IsAuthoritative && context.Peers.ContainsKey(border.Peer))
                    Step(region, border);
            }

            region.Entities.Changed.Clear();
        }
    }

    private void Step(OwnedRegion region, Border border)
    {
        if (!_sent.TryGetValue((border.Peer, region.Id), out var sent) || sent.Entities != region.Entities)
            sent = _sent[(border.Peer, region.Id)] = new SentList(region.Entities);

        var isNewBorder = sent.Border != border;

        // With the epoch in the sum, even an empty region sends one list.
        var ids = region.Epoch + ListRows(region, border, sent);

        // Empty lists are not repeated periodically, so the batch after a list checks whether that list left before its deadline.
        var mayHaveBeenDropped = context.Now >= sent.Deadline.Microseconds;
        var isDue = _rows.Count > 0 && context.Tick - sent.Tick >= TicksPerList;
        var isAll = sent.Ids != ids || mayHaveBeenDropped || (isDue && (sent.HasChanged || !sent.IsConfirmed));
        if (isAll || isDue)
        {
            sent.Ids = ids;
            sent.Tick = context.Tick;
            sent.IsConfirmed = false;
            sent.HasChanged = false;
        }

        sent.Deadline = isAll ? region.Lease.Deadline : Deadline.None;
        if (isAll)
            Send(region, border, isAll: true);
        else if (isDue)
            context.Output.Send(border.Peer, new EntityList(region.Id, region.Epoch, IsAll: false), region.Lease.Deadline);

        if (isNewBorder || mayHaveBeenDropped || context.Tick - sent.CoverTick >= TicksPerList)
            SendCover(region, border, sent);

        KeepChangedRows(region.Entities);
        sent.HasChanged |= _rows.Count > 0;
        if (!isAll && _rows.Count > 0)
            Send(region, border, isAll: false);
    }

    private void SendCover(OwnedRegion region, Border border, SentList sent)
    {
        sent.CoverTick = context.Tick;
        var cover = new EntitiesCover(region.Id, region.Epoch, IsListEmpty: _rows.Count == 0);
        var writer = context.Output.Begin(cover, sizeof(ulong) * border.Regions.Length);
        foreach (var view in border.Regions)
            writer.UInt64(view.Region.Packed);
        context.Output.CommitPeer(border.Peer, writer.Length, region.Lease.Deadline);
    }

    // Returns the sum of their ids.
    private ulong ListRows(OwnedRegion region, Border border, SentList sent)
    {
        var own = region.Entities;
        if (sent.Versions != (own.Arrangement, _linksVersion) ||
            (sent.Border != border && !sent.Border!.HasEpochsOf(border)))
            SelectBodies(region, border, sent);

        sent.Border = border;
        _rows.Clear();
        _rows.EnsureCapacity(own.VisibleCount);
        _rows.AddRange(sent.Bodies);
        var ids = sent.BodyIds;
        for (var row = own.BodyCount; row < own.VisibleCount; row++)
        {
            if (!border.IsInZone(region, own.PlaceOf(row)))
                continue;

            _rows.Add(row);
            ids += own.IdOf(row).Value;
        }

        return ids;
    }

    private void SelectBodies(OwnedRegion region, Border border, SentList sent)
    {
        var own = region.Entities;
        sent.Versions = (own.Arrangement, _linksVersion);
        sent.BodyIds = 0;
        sent.Bodies.Clear();
        sent.Bodies.EnsureCapacity(own.BodyCount);
        for (var row = 0; row < own.BodyCount; row++)
        {
            if (border.IsInZone(region, own.PlaceOf(row)) ? own.IsParcel(row) : !_linked.Contains(own.IdOf(row)))
                continue;

            sent.Bodies.Add(row);
            sent.BodyIds += own.IdOf(row).Value;
        }
    }

    private void KeepChangedRows(RegionEntities own)
    {
        var count = 0;
        for (var i = own is { IsAtRest: true, Changed.Count: 0, Game.AwakeCount: 0 } ? _rows.Count : 0; i < _rows.Count; i++)
        {
            if (own.IsMoving(_rows[i]) || (own.Changed.Count > 0 && own.Changed.Contains(own.IdOf(_rows[i]))))
                _rows[count++] = _rows[i];
        }

        _rows.RemoveRange(count, _rows.Count - count);
    }

    private void Send(OwnedRegion region, Border border, bool isAll)
    {
        var bytes = 0;
        foreach (var row in _rows)
            bytes += region.Entities[row].SizeBound();

        bytes = Math.Min(bytes, FrameBytesMax);
        var writer = context.Output.Begin(new EntityList(region.Id, region.Epoch, isAll), bytes);
        foreach (var row in _rows)
        {
            var entity = region.Entities[row];
            if (writer.Length + entity.SizeBound() > FrameBytesMax)
            {
                context.Output.CommitPeer(border.Peer, writer.Length, region.Lease.Deadline);
                writer = context.Output.Begin(new EntityList(region.Id, region.Epoch, IsAll: false), bytes);
            }

            entity.Write(ref writer);
        }

        context.Output.CommitPeer(border.Peer, writer.Length, region.Lease.Deadline);
    }

    private sealed class SentList(RegionEntities entities)
    {
        public RegionEntities Entities { get; } = entities;

        /// <summary>The rows of the bodies in the list, as of <see cref="Versions"/> and <see cref="Border"/>.</summary>
        public List<int> Bodies { get; } = [];

        public (uint Arrangement, uint Links)? Versions { get; set; }

        public Border? Border { get; set; }

        public ulong BodyIds { get; set; }

        public ulong Ids { get; set; }

        public uint Tick { get; set; }

        public uint CoverTick { get; set; }

        public Deadline Deadline { get; set; }

        public bool HasChanged { get; set; }

        public bool IsConfirmed { get; set; }
    }
}
