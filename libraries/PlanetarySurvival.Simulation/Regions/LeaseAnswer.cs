namespace PlanetarySurvival.Simulation.Regions;

/// <summary>What a coordinator, or the database in its absence, answered to this incarnation's own request for (region, epoch); rule L1.</summary>
public enum LeaseAnswer
{
    /// <summary>Ask again; nothing is decided.</summary>
    NotYet,

    /// <summary>The lease is valid for a time that counts from the sending of the request.</summary>
    Granted,

    /// <summary>The process must never run the region at this epoch again.</summary>
    Refused,

    /// <summary>As granted, but only once the region's owner has handed it over to this server (rule L8).</summary>
    Reserved,
}

/// <summary>One answer, with the time from which the lease counts.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">The epoch that was asked for.</param>
/// <param name="Answer">What was said.</param>
/// <param name="SentMicroseconds">The clock, read before the request was sent.</param>
/// <param name="LastsMicroseconds">How long the lease lasts from then.</param>
public readonly record struct LeaseGrant(
    RegionId Region, ulong Epoch, LeaseAnswer Answer, long SentMicroseconds, long LastsMicroseconds = Lease.HeldMicrosecondsMax);
