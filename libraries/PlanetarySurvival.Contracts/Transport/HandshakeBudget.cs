namespace PlanetarySurvival.Contracts.Transport;

/// <summary>How many tickets an address and its neighbourhood may show.</summary>
internal sealed class HandshakeBudget(ulong seed)
{
    /// <summary>An address may show so many at once; a crowd behind one router comes in with it.</summary>
    public const int HostBurst = 1024;

    /// <summary>And so many a second.</summary>
    public const int HostPerSecond = 64;

    /// <summary>A neighbourhood may show as many times more.</summary>
    public const int NeighbourhoodFactor = 4;

    private readonly TrafficBudget _budget = new(seed, places: 8192);

    /// <summary>Takes one from both budgets; false if one of them is used up. What an address may not do does not count against its neighbours.</summary>
    public bool TryTake(in NetworkAddress address, long now) =>
        _budget.TryTake(address.Host, HostBurst, HostPerSecond, now) &&
        _budget.TryTake(address.Neighbourhood, HostBurst * NeighbourhoodFactor, HostPerSecond * NeighbourhoodFactor, now);
}
