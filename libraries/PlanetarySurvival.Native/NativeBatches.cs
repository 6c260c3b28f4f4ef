using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Engine;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Native;

/// <summary>Makes events of the batches of pieces and plants, and keeps each batch as of the last event that the host has taken.</summary>
internal sealed class NativeBatches(EventQueue events, HostAxes axes)
{
    private readonly HashSet<uint> _current = [];
    private readonly Dictionary<uint, SceneryBatch> _told = [];
    private readonly Dictionary<int, PieceKind> _standIns = [];
    private SceneryBatches? _source;

    public void Start(GameClient client) => _source = new SceneryBatches(client);

    public void Update()
    {
        _source?.Update();
        while (_source is not null && _source.TryTake(out var batch))
        {
            var number = (uint)batch.Key;
            if (batch.Instances.IsEmpty)
            {
                Remove(number);
                continue;
            }

            _current.Add(number);
            events.Add(new(new() { Kind = EventKind.BatchChanged, Number = number, Value = batch.Instances.Length }, Subject: batch));
        }
    }

    public void Stop()
    {
        foreach (var number in _current.ToArray())
            Remove(number);
        _source = null;
    }

    public void TellChanged(uint number, SceneryBatch batch) => _told[number] = batch;

    public void TellRemoved(uint number) => _told.Remove(number);

    /// <summary>The origin is the present one, which may have moved since the batch was made.</summary>
    public Status Copy(uint number, WorldPosition origin, out Batch header, Output<BatchInstance> output)
    {
        header = default;
        var batch = _told.GetValueOrDefault(number);
        var status = output.Reserve(batch?.Instances.Length ?? 0, out var room);
        if (batch is null)
            return LastError.Set(Status.StaleHandle, $"The batch {number} is removed, or was never added.");

        header.Position = axes.Position(batch.Origin.RelativeTo(origin));
        header.Kind = batch.Piece is null ? SceneryKind.Plant : SceneryKind.Piece;
        header.Number = batch.Piece is null ? batch.Plant!.Number : NumberOf(batch.Piece);
        header.Strength = batch.Piece?.Strength ?? 0;
        for (var i = 0; i < room.Length; i++)
        {
            var instance = batch.Instances.Span[i];
            room[i] = new BatchInstance { Id = instance.Id, Foot = axes.Out(instance.Placement), Damage = instance.Damage };
        }

        return status;
    }

    /// <summary>The SDK's stand-ins for pieces that the manifest lacks all have the number 0, but each slot has its own shape.</summary>
    public int NumberOf(PieceKind kind)
    {
        if (kind.Number != 0)
            return kind.Number;

        var number = -1 - (int)kind.Slot;
        _standIns[number] = kind;
        return number;
    }

    public PieceKind? FindStandIn(int number) => _standIns.GetValueOrDefault(number);

    private void Remove(uint number)
    {
        if (_current.Remove(number))
            events.Add(new(new() { Kind = EventKind.BatchRemoved, Number = number }));
    }
}
