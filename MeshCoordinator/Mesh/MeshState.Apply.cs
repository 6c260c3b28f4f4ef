using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Mesh;

internal sealed partial record MeshState
{
    /// <summary>The state after a command. A command that no longer fits gives back the same state.</summary>
    /// <exception cref="InvalidOperationException">A bug has broken an invariant of the map.</exception>
    public MeshState Apply(MeshCommand command)
    {
        var next = command switch
        {
            MeshCommand.Begin c => Begin(c),
            MeshCommand.Register c => Register(c),
            MeshCommand.SetState c => SetState(c),
            MeshCommand.DeclareDead c => DeclareDead(c),
            MeshCommand.Release c => Release(c),
            MeshCommand.Forget c => Forget(c),
            MeshCommand.Activate c => Activate(c),
            MeshCommand.TakeOver c => TakeOver(c),
            MeshCommand.Open c => Change(c.Region, c.Epoch, r => r with { Open = true, FormerOwners = [] }),
            MeshCommand.OpenEarly c => Change(c.Region, c.Epoch, r => r.Owner.Incarnation == c.Owner && !r.Cold ? r with { Open = true } : r),
            MeshCommand.SetBackup c => SetBackup(c),
            MeshCommand.SetSynced c => SetSynced(c),
            MeshCommand.Move c => Change(c.Region, c.Epoch, r =>
                r is { Open: true, BackupSynced: true, Intent: not RegionIntent.Retire, Backup: { } target }
                    ? r with { Intent = RegionIntent.Move, Reservation = new FormerOwner(r.Epoch + 1, target.Incarnation) }
                    : r),
            MeshCommand.Retire c => Change(c.Region, c.Epoch, r => r.IsUncontested
                ? r with { Intent = RegionIntent.Retire, Backup = null, BackupSynced = false }
                : r),
            MeshCommand.Stay c => Change(c.Region, c.Epoch, r => r with { Intent = RegionIntent.None }),
            MeshCommand.Divide c => Change(c.Region, c.Epoch, r =>
                CanBeReshaped(r) && r.Id.Level < RegionId.LevelMax ? r with { Intent = RegionIntent.Split } : r),
            MeshCommand.Unite c => Unite(c),
            MeshCommand.Settle c => Change(c.Region, c.Epoch, r => r.Owner.Incarnation == c.Owner && !r.OwnerGone ? r with { Settled = true } : r),
            MeshCommand.ReplaceByParts c => ReplaceByParts(c),
            MeshCommand.ReplaceByWhole c => ReplaceByWhole(c),
            MeshCommand.Deactivate c => Deactivate(c),
            MeshCommand.Drain c => Drain(c),
            MeshCommand.PauseBalancing c => c.Paused == BalancingPaused ? this : this with { BalancingPaused = c.Paused },
            MeshCommand.Count c => Count(c),
            MeshCommand.Isolate c when Isolations.Length < MeshLimits.IsolationsMax && Isolations.All(i => i.Part != c.Isolation.Part) =>
                this with { Isolations = Isolations.Add(c.Isolation) },
            MeshCommand.Reopen c when Isolations.Any(i => i.Part == c.Part) =>
                this with { Isolations = Isolations.RemoveAll(i => i.Part == c.Part) },
            _ => this,
        };

        return ReferenceEquals(next, this) ? this : next with { Revision = command is MeshCommand.Count ? Revision : next.Revision + 1 };
    }

    /// <summary>The state after several commands.</summary>
    public MeshState Apply(IEnumerable<MeshCommand> commands) => commands.Aggregate(this, static (state, command) => state.Apply(command));

    private MeshState Begin(MeshCommand.Begin c) => c.Generation <= Generation || c.Generation > long.MaxValue >> MeshLimits.GenerationShift
        ? this
        : this with
        {
            EpochFloor = c.Generation << MeshLimits.GenerationShift,
            Revision = Math.Max(Revision, c.Generation << MeshLimits.GenerationShift),
        };

    private MeshState Register(MeshCommand.Register c)
    {
        if (Retired.Contains(c.Holder.Incarnation) || c.Holder.Incarnation.IsNone)
            return this;

        var next = this;
        if (Servers.TryGetValue(c.Holder.Server, out var known))
        {
            if (known.Incarnation == c.Holder.Incarnation)
            {
                var again = known with
                {
                    Addresses = c.Addresses,
                    PlayersMax = c.PlayersMax,
                    RegionsMax = c.RegionsMax,
                    State = known.State == ServerState.Suspect ? ServerState.Ready : known.State,
                };
                return again == known ? this : this with { Servers = Servers.SetItem(known.Name, again) };
            }

            next = Remove(known, c.ReplacedCounters);
        }

        if (next.Servers.Count >= MeshLimits.ServersMax || next.Names.ContainsKey(c.Holder.Incarnation))
            return this;

        var server = new ServerRecord(c.Holder, ServerState.Ready, c.Addresses, c.PlayersMax, c.RegionsMax, default, Leaving: false);
        return next with { Servers = next.Servers.SetItem(server.Name, server), Names = next.Names.Add(server.Incarnation, server.Name) };
    }

    private MeshState SetState(MeshCommand.SetState c)
    {
        if (c.State is not (ServerState.Ready or ServerState.Draining or ServerState.Suspect) ||
            Find(c.Incarnation) is not { State: not ServerState.Dead } server || server.State == c.State)
            return this;

        return this with { Servers = Servers.SetItem(server.Name, server with { State = c.State }) };
    }

    private MeshState DeclareDead(MeshCommand.DeclareDead c)
    {
        if (c.Incarnation.IsNone)
            return this;

        var next = this;
        if (Find(c.Incarnation) is { State: not ServerState.Dead } server)
        {
            next = this with
            {
                PastCounters = PastCounters + ServerCounters.Max(server.Counters, c.Counters),
                Servers = Servers.SetItem(server.Name, server with { State = ServerState.Dead, Counters = default }),
            };
        }

        return next.Retire(c.Incarnation).WithoutBackup(c.Incarnation).WithoutSuccessor(c.Incarnation)
            .ChangeAll(region => region.Owner.Incarnation == c.Incarnation ? region with { OwnerGone = true } : region)
            .ChangeAll(region => region.FormerOwners.Any(former => former.Incarnation == c.Incarnation)
                ? region with { FormerOwners = region.FormerOwners.RemoveAll(former => former.Incarnation == c.Incarnation) }
                : region);
    }

    private MeshState Release(MeshCommand.Release c)
    {
        var next = this;
        foreach (var (id, epoch) in c.Regions)
        {
            if (next.Regions.GetValueOrDefault(id) is not { } region)
                continue;

            next = next.Change(region with
            {
                OwnerGone = region.OwnerGone || (region.Epoch == epoch && region.Owner.Incarnation == c.Incarnation),
                FormerOwners = region.FormerOwners.Remove(new FormerOwner(epoch, c.Incarnation)),
            });
        }

        if (!c.Leaving || next.Find(c.Incarnation) is not { State: not ServerState.Dead } server)
            return next;

        var leaving = server with { Leaving = true, State = ServerState.Draining, Counters = ServerCounters.Max(server.Counters, c.Counters) };
        if (leaving != server)
            next = next with { Servers = next.Servers.SetItem(server.Name, leaving) };

        next = next.WithoutBackup(c.Incarnation).WithoutSuccessor(c.Incarnation);
        return next.HasUnreleased(c.Incarnation) ? next : next.Remove(leaving, default);
    }

    private MeshState Forget(MeshCommand.Forget c) =>
        Find(c.Incarnation) is { } server && (server.State == ServerState.Dead || (server.Leaving && !HasUnreleased(c.Incarnation)))
            ? Remove(server, c.Counters)
            : this;

    private MeshState Activate(MeshCommand.Activate c)
    {
        if (Regions.Count >= MeshLimits.RegionsMax || Overlaps(c.Region) || Find(c.Owner) is not { IsLive: true, Leaving: false } owner)
            return this;

        // Somebody may hold it from a generation that this log knows nothing of, until the fence rows say otherwise.
        var region = new RegionRecord
        {
            Id = c.Region,
            Epoch = EpochFloor + 1,
            Owner = owner.Holder,
            Cold = true,
            FormerOwners = Generation == 0 ? [] : [new FormerOwner(EpochFloor, IncarnationId.Earlier)],
        };
        return Replace([], [region]);
    }

    private MeshState TakeOver(MeshCommand.TakeOver c)
    {
        if (Regions.GetValueOrDefault(c.Region) is not { } region || c.Epoch <= region.Epoch ||
            Find(c.Owner) is not { IsLive: true, Leaving: false } owner || (c.Stranger is { } s && s.Epoch >= c.Epoch))
            return this;

        // Whoever held an epoch since the last opened one, and the owner until now unless it is gone.
        var former = region.FormerOwners;
        if (!region.OwnerGone)
            former = former.Add(new FormerOwner(region.Epoch, region.Owner.Incarnation));
        if (c.Stranger is { } stranger && !former.Contains(stranger))
            former = former.Add(stranger);
        if (former.Length > MeshLimits.FormerOwnersMax)
            return this;

        // A backup that is not the new owner stays, but it followed another owner's log. After a planned move the former owner is the backup
        // from this very entry on: it released when the new owner held everything, changed nothing since, and so holds the same.
        var promoted = region.Backup == owner.Holder;
        var handedOver = promoted && region is { OwnerGone: true } && (region.Intent == RegionIntent.Move || region.Settled) &&
            Find(region.Owner.Incarnation) is { IsLive: true, Leaving: false };

        // Nobody can be acting any more, so it need not wait: the fence is raised meanwhile, or by the new owner's first write (rule L4).
        return Change(region with
        {
            Epoch = c.Epoch,
            Owner = owner.Holder,
            OwnerGone = false,
            Backup = handedOver ? region.Owner : promoted ? null : region.Backup,
            BackupSynced = handedOver,
            Open = handedOver && former.IsEmpty,
            Intent = RegionIntent.None,
            Settled = false,
            Cold = region.Owner == owner.Holder ? region.Cold : !(promoted && region.BackupSynced),
            FormerOwners = former,
            Reservation = null,
        });
    }

    private MeshState SetBackup(MeshCommand.SetBackup c)
    {
        if (c.Backup is not { } incarnation)
            return Change(c.Region, c.Epoch, r => Unasked(r) with { Backup = null, BackupSynced = false });

        if (Find(incarnation) is not { IsLive: true, Leaving: false } backup)
            return this;

        return Change(c.Region, c.Epoch, r => r.Intent == RegionIntent.Retire || r.Owner.Server == backup.Name || r.Backup == backup.Holder
            ? r
            : Unasked(r) with { Backup = backup.Holder, BackupSynced = false });
    }

    // An owner that reports another replica has seen that the migration is off, and has not handed the region over.
    private MeshState SetSynced(MeshCommand.SetSynced c) => Change(c.Region, c.Epoch, r => r.Backup?.Incarnation == c.Backup && r.Open
        ? (c.Synced ? r : Unasked(r)) with
        {
            BackupSynced = c.Synced,
            Cold = r.Cold && !c.Synced,
            Reservation = c.Synced && r.Reservation?.Incarnation != c.Backup ? null : r.Reservation,
        }
        : r);

    private MeshState Unite(MeshCommand.Unite c)
    {
        var parts = PartsOf(c.Region);
        return parts.Length == 0 || parts.Max(part => part.Epoch) != c.Epoch || !parts.All(CanBeReshaped) || !HaveOneOwnerAndBackup(parts)
            ? this
            : Replace(parts, [.. parts.Select(part => part with { Intent = RegionIntent.Merge })]);
    }

    private MeshState ReplaceByParts(MeshCommand.ReplaceByParts c)
    {
        if (Regions.GetValueOrDefault(c.Region) is not { Intent: RegionIntent.Split } region || region.Epoch != c.Epoch ||
            !CanBeReplaced(region) || Regions.Count + 7 > MeshLimits.RegionsMax)
            return this;

        return Replace([region], [.. Enumerable.Range(0, 8).Select(i => Next(region, c.Region.Child(i), c.Epoch))]);
    }

    private MeshState ReplaceByWhole(MeshCommand.ReplaceByWhole c)
    {
        var parts = PartsOf(c.Region);
        if (parts.Length == 0 || parts.Max(part => part.Epoch) != c.Epoch ||
            !parts.All(part => part.Intent == RegionIntent.Merge && CanBeReplaced(part)) || !HaveOneOwnerAndBackup(parts))
            return this;

        var whole = Next(parts[0], c.Region, c.Epoch) with { BackupSynced = parts.All(part => part.BackupSynced) };
        return Replace(parts, [whole]);
    }

    /// <summary>What takes the place of a region: its owner and its backup hold everything, and nobody else has acted since it was open.</summary>
    private static RegionRecord Next(RegionRecord region, RegionId id, ulong epoch) => region with
    {
        Id = id,
        Epoch = epoch + 1,
        OwnerGone = false,
        Intent = RegionIntent.None,
        Settled = false,
        Reservation = null,
    };

    private static bool CanBeReshaped(RegionRecord region) =>
        region is { IsUncontested: true, BackupSynced: true, OwnerGone: false, IsAsked: false };

    /// <summary>Only who lives has what it released.</summary>
    private bool CanBeReplaced(RegionRecord region) =>
        region is { OwnerGone: true, Settled: true } && Find(region.Owner.Incarnation) is { IsLive: true, Leaving: false };

    private static bool HaveOneOwnerAndBackup(RegionRecord[] parts) =>
        parts.All(part => part.Owner == parts[0].Owner && part.Backup == parts[0].Backup);

    /// <summary>The eight active parts of a region, none if it is not divided into just these.</summary>
    private RegionRecord[] PartsOf(RegionId region)
    {
        if (region.Level == RegionId.LevelMax)
            return [];

        var parts = new RegionRecord[8];
        for (var i = 0; i < parts.Length; i++)
        {
            if (!Regions.TryGetValue(region.Child(i), out parts[i]!))
                return [];
        }

        return parts;
    }

    /// <summary>Calls off a migration, split or merge, each of which needs the in-sync replica.</summary>
    private static RegionRecord Unasked(RegionRecord region) =>
        region.Intent == RegionIntent.Retire ? region : region with { Intent = RegionIntent.None };

    private MeshState Deactivate(MeshCommand.Deactivate c) =>
        Regions.GetValueOrDefault(c.Region) is { Intent: RegionIntent.Retire, OwnerGone: true } region && region.Epoch == c.Epoch
            ? (this with { EpochFloor = Math.Max(EpochFloor, region.Epoch) }).Replace([region], [])
            : this;

    private MeshState Drain(MeshCommand.Drain c)
    {
        if (c.Drained && (!Servers.ContainsKey(c.Server) || Drained.Count >= MeshLimits.ServersMax))
            return this;

        var drained = c.Drained ? Drained.Add(c.Server) : Drained.Remove(c.Server);
        return ReferenceEquals(drained, Drained) ? this : this with { Drained = drained };
    }

    private MeshState Count(MeshCommand.Count c)
    {
        if (Find(c.Incarnation) is not { State: not ServerState.Dead } server)
            return this;

        var counters = ServerCounters.Max(server.Counters, c.Counters);
        return counters == server.Counters ? this : this with { Servers = Servers.SetItem(server.Name, server with { Counters = counters }) };
    }

    private bool HasUnreleased(IncarnationId incarnation) =>
        Regions.Values.Any(r => (r.Owner.Incarnation == incarnation && !r.OwnerGone) || r.FormerOwners.Any(f => f.Incarnation == incarnation));

    /// <summary>Takes a server off the map. Regions that it owns keep its name until they are taken over: it is no proof of death.</summary>
    private MeshState Remove(ServerRecord server, ServerCounters newest)
    {
        // The counters of a dead server were added when it was declared dead.
        var counters = server.State == ServerState.Dead ? default : ServerCounters.Max(server.Counters, newest);
        var next = this with
        {
            Servers = Servers.Remove(server.Name),
            Names = Names.Remove(server.Incarnation),
            PastCounters = PastCounters + counters,
        };
        return next.Retire(server.Incarnation).WithoutBackup(server.Incarnation);
    }

    private MeshState Retire(IncarnationId incarnation)
    {
        if (Retired.Contains(incarnation))
            return this;

        var retired = Retired.Add(incarnation);
        return this with { Retired = retired.Count > MeshLimits.RetiredIncarnationsMax ? retired.RemoveAt(0) : retired };
    }

    private MeshState WithoutBackup(IncarnationId incarnation) => ChangeAll(region => region.Backup?.Incarnation == incarnation
        ? Unasked(region) with { Backup = null, BackupSynced = false }
        : region);

    private MeshState WithoutSuccessor(IncarnationId stopped) => ChangeAll(region => region.Reservation is { } reserved && reserved.Incarnation == stopped
        ? region with { Reservation = reserved with { Incarnation = default } }
        : region);

    private MeshState ChangeAll(Func<RegionRecord, RegionRecord> change) =>
        Regions.Values.Aggregate(this, (state, region) => change(region) is var next && next.Equals(region) ? state : state.Change(next));

    private MeshState Change(RegionId id, ulong epoch, Func<RegionRecord, RegionRecord> change) =>
        Regions.GetValueOrDefault(id) is { } region && region.Epoch == epoch ? Change(change(region)) : this;

    private MeshState Change(RegionRecord region) => region.Equals(Regions[region.Id]) ? this : Replace([Regions[region.Id]], [region]);
}
