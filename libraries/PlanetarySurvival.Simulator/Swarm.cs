using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>Chooses the mesh, world and faults of a seed, and runs them.</summary>
internal static class Swarm
{
    private const long StormLength = 8 * Timeline.Second;

    /// <summary>
    /// Most seeds have three servers; some have two or four, and some up to twelve in three zones. Some have a storm that is twice as long, some an old
    /// world, two of three conveyors across a border, and some a single <see cref="Disaster"/>.
    /// </summary>
    public static string? Run(int seed, Rule without, out WholeMesh mesh, TextWriter? story = null, Rule? faultsFor = null, MeshSimulator? game = null)
    {
        var isMixed = (faultsFor ?? without) == Rule.None;
        mesh = null!;
        try
        {
            if (isMixed && seed % 41 - 21 is >= 0 and <= (int)Disaster.ReplacedMeshReturns and var disaster)
                return ((Disaster)disaster).Run(seed, without, out mesh, story, game);

            var isLarge = isMixed && seed % 23 == 11;
            var servers = isLarge ? 5 + seed / 23 % 8 : (seed % 7) switch { 5 => 2, 6 => 4, _ => 3 };
            mesh = new WholeMesh(seed, without, story, servers, zones: isLarge ? 3 : 0,
                game: game);
            if (seed % 19 == 17)
                OldWorld.AddEdits(mesh, perRegion: 1 + mesh.Time.Pick(VoxelField.EditedChunksMax / 3));
            if (seed % 19 == 18 && game is null)
                OldWorld.FillRegion(mesh, RegionEntities.CountMax - 4 + mesh.Time.Pick(6));
            if (isMixed && seed % 95 == 54 && game is null)
                OldWorld.FillParts(mesh);
            if (isMixed && seed % 3 != 0)
                OldWorld.AddConveyors(mesh);
            return mesh.Run(seed % 5 == 4 ? 2 * StormLength : StormLength, storm => Begin(storm, faultsFor ?? without));
        }
        catch (Exception exception)
        {
            return $"seed {seed}, {mesh?.Time.Now / 1e6:0.000} s: {exception}";
        }
    }

    /// <summary>A mesh that lacks a rule gets the faults that the rule is there for, which keeps the search short.</summary>
    private static void Begin(Storm s, Rule without)
    {
        Action[] faults = without switch
        {
            Rule.ProofOfDeath => [s.StopLong, s.Relog, s.Relog],
            Rule.CountFromSending or Rule.DeadlineOfOutput or Rule.ReadBarrier or Rule.HeirIsAsked => [s.Relog],
            Rule.WaitBeforeOpening => [s.Relog],
            Rule.TwoWitnesses => [s.CutServers],
            Rule.FormerOwnerStaysListed => [s.KillPromoted],
            Rule.ReplacedOwnerWaits => [s.SilenceOwner],
            Rule.ReplacedOwnerStops => [s.DelayOwner],
            Rule.SuspicionIsLimited => [s.Drain, s.HoldUp, s.HoldUp, s.SuspectFalsely],
            Rule.LeaseIsNamed => [s.Isolate],
            Rule.HandOverIsAwaited => [s.Drain],
            Rule.ReservedEpochIsSkipped or Rule.HandOverIsConfirmed => [s.LoseSuccessor],
            Rule.Fence => [s.SlowDatabase, s.KillServer],
            Rule.IntentIsSafe or Rule.OpenTransfersAreAskedAbout or Rule.ArrivalIsSafe or Rule.TargetAnswers => [s.CutThenKill],
            Rule.FenceBySpace => [s.DivideWithLateCommits],
            Rule.NewGeneration => [s.Reshape, s.Reshape, s.Reshape, s.LoseLogs, s.SlowDatabase],
            Rule.RestoreFence => [s.RestoreFirstBackup],
            Rule.WorldClock => [s.SetSeveralClocks],
            Rule.SafeOnDisk or Rule.JournalIsRead => [s.SlowDisks, s.KillSeveral],
            Rule.None => [],
            _ => [s.CutServers, s.CutServers, s.KillServer],
        };
        if (without is Rule.ReadBarrier)
            s.Part();
        if (without is Rule.WaitBeforeOpening)
            s.SilenceOwnerWithoutReplica();
        if (without is Rule.CountFromSending or Rule.DeadlineOfOutput)
            s.StopUntilReplaced(inTick: without is Rule.DeadlineOfOutput);
        if (without is Rule.HeirIsAsked)
            s.KillOwnerThenHeir();
        if (faults.Length == 0)
            s.Swarm();
        else
            s.Mix(900 * Timeline.Millisecond, faults);
    }
}
