using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Backups;
using PlanetarySurvival.GameServer.Bodies;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.GameServer.Storage;

namespace PlanetarySurvival.GameServer.Regions;

/// <summary>
/// Regions that are given up on purpose: one last entry in the log, and the release as soon as everything is safe elsewhere. What is to be divided or
/// united is settled first: nobody is on the way out of it, and the database has all of it.
/// </summary>
internal sealed class RegionHandOver(ServerWorld world, SaveSchedule saves)
{
    /// <summary>A region that cannot be settled within a second and a half, since a neighbour or the database does not answer, plays on.</summary>
    private const uint SettleTicksMax = 3 * ProtocolLimits.TickRate / 2;

    /// <summary>Then it is tried again after ten seconds.</summary>
    private const uint SettleAgainTicks = 10 * ProtocolLimits.TickRate;

    private readonly List<OwnedRegion> _group = new(8);

    public void Step()
    {
        foreach (var region in world.Regions)
        {
            if (region.IsOver)
                continue;

            if (world.StopPhase == StopPhase.Closing)
                Close(region);
            else if (region.View.Dividing)
                Settle(region.Id, isWhole: true);
            else if (region.View.Uniting && region.Id == region.Id.Parent.Child(0))
                Settle(region.Id.Parent, isWhole: false);
            else if (!region.View.Uniting)
                Move(region);
        }
    }

    private void Move(OwnedRegion region)
    {
        region.IsSettling = false;

        // A successor that the checkpoint does not name could acknowledge nothing until the database is back.
        var wouldStall = region is { IsDatabaseSilent: true, BackupCounts: true, IsReplicaNamed: false, WritesFinal: false, Log.JournalCounts: true };
        var moves = region.View.Moving && !wouldStall;

        // The replica learns that it is the heir before it acknowledges the seal, so that it does not exit with the region on its way.
        var isBeingNamed = region is { BackupCounts: true, IsNoteDue: true, IsDatabaseSilent: false };
        if (region.Sealed && !moves)
            Unseal(region);
        else if (!region.Sealed && moves && region.Acting && !isBeingNamed)
            Seal(region);

        if (!region.Sealed)
            return;

        if (world.StopPhase == StopPhase.Draining)
            MakeFinal(region);
        var isSaved = region.IsFinal || world.StopPhase == StopPhase.Draining ? IsInDatabase(region) : !region.IsNoteDue;
        var isReplicated = region.BackupCounts && region.LoggedNumber >= region.Log.Number && region.Log.ToldNamed == region.IsReplicaNamed;
        if (!isSaved && region.PendingSave is null)
            saves.Prepare(region);
        else if (region.BackupCounts ? isReplicated && (isSaved || region.IsDatabaseSilent) : isSaved)
            Release(region, isSettled: false);
    }

    /// <summary>
    /// Only after an ordinary checkpoint has shown that the database answers. While a final one is in doubt, neither this owner nor its replica could
    /// acknowledge anything.
    /// </summary>
    private static void MakeFinal(OwnedRegion region) => region.WritesFinal |= IsInDatabase(region);

    /// <summary>Whether the server may exit without leaving anything in a journal alone. A promoted replica waits for its lease first.</summary>
    public bool IsClosed => world.StopPhase == StopPhase.Closing && world.Regions.TrueForAll(
        region => region.IsOver || !region.IsLoaded || (region.IsFinal && IsInDatabase(region)));

    private void Close(OwnedRegion region)
    {
        // A region that was never loaded or granted has no state of its own: its checkpoint must keep naming the journals of its former owners.
        if (!region.IsLoaded || !region.WasGranted)
            return;

        if (!region.Sealed)
            Seal(region);
        (region.IsSettling, region.WritesFinal) = (false, true);
        if (region.PendingSave is null && !IsInDatabase(region))
            saves.Prepare(region);
    }

    /// <summary>The next step of a region that is to be divided, or of all eight parts of one: they are sealed in one tick, and released in one.</summary>
    private void Settle(RegionId id, bool isWhole)
    {
        _group.Clear();
        foreach (var region in world.Regions)
        {
            if (!region.IsOver && (isWhole ? region.Id == id : region.Id.Parent == id && region.View.Uniting))
                _group.Add(region);
        }

        if (_group.Count != (isWhole ? 1 : 8) || world.Tick < _group[0].SettleAgainTick)
            return;

        if (!_group[0].IsSettling)
            Begin();
        else if (world.Tick - _group[0].SettlesSinceTick > SettleTicksMax)
            GiveUp();
        else if (!_group[0].Sealed && _group.TrueForAll(CanBeSealed) && (isWhole || _group.Sum(part => part.Bodies.Count) <= RegionBodies.CountMax))
            _group.ForEach(SealWhole);
        else if (_group[0].Sealed)
            Finish();
    }

    private void Begin()
    {
        foreach (var region in _group)
            (region.IsSettling, region.SettlesSinceTick) = (true, world.Tick);
    }

    private void GiveUp()
    {
        foreach (var region in _group)
        {
            Unseal(region);
            (region.IsSettling, region.SettleAgainTick) = (false, world.Tick + SettleAgainTicks);
        }
    }

    /// <summary>The region stays: a new entry takes back that its log has ended, or the backup would expect to get it.</summary>
    private static void Unseal(OwnedRegion region)
    {
        if (region.Sealed)
            region.Log.Saved(region.DatabaseNumber);
        region.Sealed = region.WritesFinal = false;
    }

    /// <summary>Whoever has the parts later could not answer for a transfer that names this region.</summary>
    private static bool CanBeSealed(OwnedRegion region) =>
        region is { Acting: true, BackupCounts: true, Outgoing.Count: 0, Sent.Count: 0, Closing.Count: 0, PendingSave: null, IsDatabaseSilent: false };

    private void SealWhole(OwnedRegion region)
    {
        Seal(region);

        // The row of a lump says in which part it lies, as it is at this moment.
        for (var row = 0; row < region.Bodies.Count; row++)
            region.Unsaved.Lumps.TryAdd(region.Bodies[row].Body.Id, region.Log.Number);
        saves.Prepare(region);
    }

    private void Finish()
    {
        foreach (var region in _group)
        {
            MakeFinal(region);
            if (region.PendingSave is null && !IsInDatabase(region))
                saves.Prepare(region);
        }

        if (!_group.TrueForAll(region => IsInDatabase(region) && region.LoggedNumber >= region.Log.Number))
            return;

        foreach (var region in _group)
            Release(region, isSettled: true);
    }

    private static bool IsInDatabase(OwnedRegion region) =>
        region is { PendingSave: null, IsNoteDue: false } && region.DatabaseNumber >= region.Log.Number;

    private void Release(OwnedRegion region, bool isSettled)
    {
        region.End();
        world.Output.Requests.Add(new ReleaseRegion(region.Id, region.Epoch, isSettled));
        if (!isSettled)
        {
            world.Output.Requests.Add(new RegionHandedOver(
                region.Id, region.Epoch, region.View.Backup, region.Players.Count, world.Tick - region.SealedTick));
        }
    }

    private void Seal(OwnedRegion region)
    {
        BackupProtocol.LogStates(region, evenWithoutAnswers: true);
        BodyStage.LogMotion(region);
        region.Log.Sealed();
        region.Sealed = true;
        region.SealedTick = world.Tick;
        region.BeginTick(world.Now);
    }
}
