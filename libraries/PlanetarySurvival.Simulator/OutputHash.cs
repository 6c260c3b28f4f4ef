using System.Numerics;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulator;

/// <summary>A checksum of all that the game servers of a mesh have sent and saved. Equal runs have equal checksums.</summary>
internal sealed class OutputHash
{
    public uint Value { get; private set; }

    public void Add(OutputBuffer output)
    {
        foreach (var entry in output.Entries)
        {
            Add(entry.Peer?[^1] ?? entry.Connection);
            Add(entry.Deadline + (int)entry.Delivery);
            Add(output.Bytes(entry));
        }

        Add(output.Requests.Count);
        foreach (var save in output.Requests.OfType<SaveRegion>())
        {
            Add((long)save.Number + save.Chunks.Count);
            Add(save.Transfers);
            foreach (var row in save.Entities)
                Add(row.State);
            foreach (var row in save.Players)
                Add(row.Place.X + (long)row.Epoch + (row.Online ? 1 : 0));
        }
    }

    private void Add(long number) => Value = BitOperations.Crc32C(Value, (ulong)number);

    private void Add(ReadOnlySpan<byte> bytes)
    {
        Add(bytes.Length);
        foreach (var one in bytes)
            Value = BitOperations.Crc32C(Value, one);
    }
}
