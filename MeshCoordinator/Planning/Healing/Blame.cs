using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Finds what the recent faults have in common: a region or player, a build, or a server (rule F3).</summary>
/// <param name="earlier">The recent faults.</param>
/// <param name="isolated">What is isolated already. It explains the faults that happened there.</param>
internal sealed class Blame(IReadOnlyList<TickFault> earlier, IReadOnlyList<WorldPart> isolated)
{
    /// <summary>Whether a region or player was isolated not long ago. One fault is then enough.</summary>
    public required Func<WorldPart, bool> WasIsolated { get; init; }

    /// <summary>The same for an exclusion.</summary>
    public required Func<Subject, bool> WasExcluded { get; init; }

    /// <summary>Whether enough other servers run, which have not failed in this way.</summary>
    public required Func<Subject, bool> CanSpare { get; init; }

    /// <summary>At most one of the two is set.</summary>
    public (WorldPart? Part, Subject? Subject) For(TickFault fault)
    {
        var part = RepeatedPart(fault);
        TickFault[] atPart = part is null ? [] : [.. earlier.Where(other => other.IsAt(part)), fault];

        // State that ends two builds is at fault itself, and so is state that ends two servers of the only build.
        if (atPart.Any(other => other.Build != fault.Build))
            return (part, null);
        if (Fits(Subject.Build(fault.Build)))
            return (null, Subject.Build(fault.Build));
        if (atPart.All(other => other.Server.Server == fault.Server.Server) && Fits(Subject.Server(fault.Server.Server)))
            return (null, Subject.Server(fault.Server.Server));
        return (part, null);

        bool Fits(Subject subject)
        {
            var count = Against(subject).Union(atPart.Where(subject.Includes)).Union([fault]).Count();
            var isEvidence = fault.IsCertain || part is not null;
            return (WasExcluded(subject) ? isEvidence || fault.IsExact : isEvidence && count >= 2) && CanSpare(subject);
        }
    }

    /// <summary>The earlier faults of a server or build that no isolation explains.</summary>
    public IEnumerable<TickFault> Against(Subject subject) =>
        earlier.Where(fault => fault.IsCertain && subject.Includes(fault) && !isolated.Any(fault.IsAt));

    /// <summary>The player at which ticks have ended before, or else the region.</summary>
    private WorldPart? RepeatedPart(TickFault fault)
    {
        // A kill finds the tick at some place by chance, but hardly twice at the same player or entity in the same stage.
        var alike =
            earlier.Where(other => fault.IsCertain ? other.IsCertain : other with { Server = fault.Server, Build = fault.Build } == fault);
        var needed = fault.IsCertain || fault.IsExact ? 1 : 2;
        WorldPart[] parts = [new(Player: fault.Player), new(fault.Region)];
        return Array.Find(parts, part => fault.IsAt(part) && !isolated.Contains(part) &&
            (alike.Count(other => other.IsAt(part)) >= needed || (fault.IsCertain && (fault.FollowsFailover || WasIsolated(part)))));
    }
}
