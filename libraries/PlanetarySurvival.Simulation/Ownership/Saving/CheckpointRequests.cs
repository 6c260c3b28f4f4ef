using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Asks neighbours for the checkpoints that one of this server's depends on (rule C1). If a request is lost, they save within a second.</summary>
internal sealed class CheckpointRequests(TickContext context, OwnedRegions regions, SaveSchedule saves) : IFrameReceiver
{
    public void Register(FrameRouter frames) => frames.On<CheckpointWanted>((_, in frame) => Serve(frame.Need, frame.Round));

    public void Step()
    {
        foreach (var region in regions.Due)
        {
            if (!region.Dependencies.MustAsk)
                continue;

            region.Dependencies.MustAsk = false;
            foreach (var need in region.Durability.PendingSave?.Needs ?? [])
                Ask(need, region.Dependencies.Round);
        }
    }

    private void Ask(in LogPosition need, ulong round)
    {
        var owner = context.Map.RegionAround(need.Region)?.Owner;
        if (owner == context.Server)
            Serve(need, round);
        else if (owner is not null)
            context.Output.Send(owner, new CheckpointWanted(need, round), Deadline.None);
    }

    // A later epoch saves as soon as it opens.
    private void Serve(in LogPosition need, ulong round)
    {
        if (regions.Of(need.Region) is { Lease.WasGranted: true, Dependencies.IsAwaitedBeyondPending: true } region && region.Epoch == need.Epoch &&
            Math.Max(region.Durability.DatabaseNumber, region.Durability.PendingSave?.Number ?? 0) < need.Number)
            saves.Prepare(region, round);
    }
}

/// <summary>A checkpoint of that round waits for one of the receiver's that includes an entry.</summary>
internal readonly record struct CheckpointWanted(LogPosition Need, ulong Round) : IPeerFrame<CheckpointWanted>
{
    public static byte Kind => 20;

    public static CheckpointWanted Read(ref WireReader reader) => new(LogPosition.Read(ref reader), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Need).Put(Round);
}
