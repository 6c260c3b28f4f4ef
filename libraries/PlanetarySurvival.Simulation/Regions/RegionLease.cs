namespace PlanetarySurvival.Simulation.Regions;

/// <summary>This process's lease for one epoch of a region.</summary>
internal sealed class RegionLease(ulong epoch)
{
    /// <summary>When the lease expires. Snapshots, log entries, transfers and copies of entities carry it.</summary>
    public Deadline Deadline { get; private set; }

    /// <summary>Whether the lease had not expired when this tick began.</summary>
    public bool IsValid { get; private set; }

    /// <summary>Whether the lease was ever granted and has not ended, even if it has expired.</summary>
    public bool WasGranted => Deadline.Microseconds > 0;

    /// <summary>Released, refused or fenced: it is never granted again.</summary>
    public bool HasEnded { get; private set; }

    public void Apply(in LeaseGrant grant)
    {
        Invariant.Holds(grant.Answer != LeaseAnswer.Reserved, "a reserved lease counts only after the handover (L8)");
        if (grant.Epoch != epoch)
            return;

        if (grant.Answer == LeaseAnswer.Refused)
            End();
        else if (grant.Answer == LeaseAnswer.Granted && !HasEnded)
            Deadline = new Deadline(Math.Max(Deadline.Microseconds, grant.SentMicroseconds + grant.LastsMicroseconds));
    }

    public void Check(long nowMicroseconds) => IsValid = !HasEnded && nowMicroseconds < Deadline.Microseconds;

    public void End() => (HasEnded, IsValid, Deadline) = (true, false, default);
}
