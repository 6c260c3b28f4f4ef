using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Bots.Reports;

/// <summary>
/// Measures the time between the steps in which one client learns that more of its inputs were applied. That is one tick while all is well. Snapshots alone
/// say nothing, because a frozen player gets them too.
/// </summary>
public sealed class InputGaps
{
    /// <summary>A new server may answer before it has inputs, so gaps count towards a change of server for this long after it.</summary>
    private static readonly TimeSpan AfterChange = TimeSpan.FromMilliseconds(250);

    private (long Applied, TimeSpan At, string Server, RegionId Region) _last = (0, default, "", default);
    private (TimeSpan At, TimeSpan Longest, RegionId From)? _change;

    /// <summary>The gap that ended in the last step, if any.</summary>
    public TimeSpan? Gap { get; private set; }

    /// <summary>The longest gap of a change of server, if one was completed in the last step. In a transfer the region changes too.</summary>
    public (TimeSpan Gap, bool IsTransfer)? Move { get; private set; }

    /// <summary>Call it after each step of the client.</summary>
    public void Look(long applied, string server, RegionId region, TimeSpan now)
    {
        Gap = null;
        Move = null;
        if (applied == _last.Applied)
            return;

        if (_last.Applied > 0)
            Note(now - _last.At, server, region, now);
        _last = (applied, now, server, region);
    }

    private void Note(TimeSpan gap, string server, RegionId region, TimeSpan now)
    {
        Gap = gap;
        if (server != _last.Server)
            _change ??= (now, gap, _last.Region);
        if (_change is not var (at, longest, from))
            return;

        _change = (at, longest = gap > longest ? gap : longest, from);
        if (now - at < AfterChange)
            return;

        Move = (longest, IsTransfer: !from.Overlaps(region));
        _change = null;
    }
}
