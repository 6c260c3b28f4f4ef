using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Regions;

/// <summary>Asks neighbours for the checkpoints that one of this server's depends on (rule C1). If a request is lost, they save within a second.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      20
///      1    24  Position  the entry that is needed, see LogPosition
///     25     8  Round     of the checkpoint that needs it
/// </code></remarks>
internal sealed class CheckpointRequests(ServerWorld world, SaveSchedule saves)
{
    private const int FrameSize = 1 + LogPosition.Size + 8;

    public void Step()
    {
        foreach (var region in world.DueRegions)
        {
            if (!region.Dependencies.MustAsk)
                continue;

            region.Dependencies.MustAsk = false;
            foreach (var need in region.Durability.PendingSave?.Needs ?? [])
                Ask(need, region.Dependencies.Round);
        }
    }

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame[1..]);
        var need = LogPosition.Read(ref reader);
        var round = reader.UInt64();
        if (reader.Complete)
            Serve(need, round);
    }

    private void Ask(in LogPosition need, ulong round)
    {
        var owner = world.Map.RegionAround(need.Region)?.Owner;
        if (owner == world.Server)
        {
            Serve(need, round);
        }
        else if (owner is not null)
        {
            var writer = new WireWriter(world.Output.Reserve(FrameSize));
            writer.Byte((byte)PeerFrameKind.CheckpointWanted);
            need.Write(ref writer);
            writer.UInt64(round);
            world.Output.CommitPeer(owner, writer.Length, Deadline.None);
        }
    }

    // A later epoch saves as soon as it opens.
    private void Serve(in LogPosition need, ulong round)
    {
        if (world.Region(need.Region) is { Lease.WasGranted: true, Dependencies.IsAwaitedBeyondPending: true } region && region.Epoch == need.Epoch &&
            Math.Max(region.Durability.DatabaseNumber, region.Durability.PendingSave?.Number ?? 0) < need.Number)
            saves.Prepare(region, round);
    }
}
