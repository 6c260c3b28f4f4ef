using System.Buffers.Binary;
using System.Net;
using DotNext.Buffers;
using DotNext.Net.Cluster.Consensus.Raft.Membership;

namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>
/// Who votes, as it was last committed, in a file beside the log. A voter is written as its seat, its place in <see cref="RaftOptions.Members"/>,
/// so that addresses may change between two starts.
/// </summary>
internal sealed class VoterFile(string path, IPEndPoint[] seats) : PersistentClusterConfigurationStorage<EndPoint>(path)
{
    /// <summary>The seats of the voters, in order.</summary>
    public async ValueTask<int[]> ReadAsync(CancellationToken cancellation)
    {
        var voters = await ((IClusterConfigurationStorage<EndPoint>)this).LoadConfigurationAsync(cancellation);
        return [.. voters.Members.Select(SeatOf).Order()];
    }

    /// <summary>Writes the list that a new log begins with. What the log says of it replaces it.</summary>
    public async Task BeginAsync(IEnumerable<int> voters, CancellationToken cancellation)
    {
        var storage = (IClusterConfigurationStorage<EndPoint>)this;
        var list = await storage.LoadConfigurationAsync(cancellation);
        await storage.SaveConfigurationAsync(voters.Aggregate(list, (all, seat) => all.Add(seats[seat])), configurationVersion: 0, cancellation);
    }

    protected override void Encode(EndPoint address, ref BufferWriterSlim<byte> writer)
    {
        BinaryPrimitives.WriteInt32LittleEndian(writer.GetSpan(sizeof(int)), SeatOf(address));
        writer.Advance(sizeof(int));
    }

    protected override EndPoint Decode(ref SequenceReader reader)
    {
        var seat = reader.ReadLittleEndian<int>();
        return (uint)seat < (uint)seats.Length
            ? seats[seat]
            : throw new InvalidDataException($"Member index {seat} is a voter, but Raft:Members has only {seats.Length} entries. The list must not shrink.");
    }

    private int SeatOf(EndPoint address) => Array.IndexOf(seats, address) is >= 0 and var seat
        ? seat
        : throw new ArgumentException($"{address} is not among Raft:Members.", nameof(address));
}
