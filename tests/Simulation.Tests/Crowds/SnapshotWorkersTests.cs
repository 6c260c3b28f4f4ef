using System.Reflection;
using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

public class SnapshotWorkersTests
{
    [Fact]
    public void Clients_get_the_same_bytes_from_any_number_of_threads()
    {
        var workers = new Workers(4);

        Assert.Equal(HashOfAllMessages(null), HashOfAllMessages(workers));
        Assert.InRange(workers.Runs, ProtocolLimits.TickRate, int.MaxValue);
    }

    [Fact]
    public void A_worker_s_failure_is_thrown_on_the_tick_with_its_player_in_the_trail()
    {
        var rig = Crowd(new Workers(2));
        rig.Run(30);
        var world = rig.Servers[0];
        var victim = new PlayerId(70);
        var history = typeof(ClientView).GetField("_own", BindingFlags.NonPublic | BindingFlags.Instance)!;
        history.SetValue(world.Players[victim].Client!.Feed.View, null);

        Assert.Throws<NullReferenceException>(() =>
        {
            try
            {
                rig.Run(2);
            }
            catch when (world.Context.Trail.Freeze())
            {
                throw;
            }
        });

        Assert.Equal(victim.Value, world.Context.Trail.Place.Player);
    }

    private static CrowdRig Crowd(Workers? workers)
    {
        // Some things rest, and the budget leaves most players to the far tier.
        var rig = new CrowdRig(servers: 2, new SimulationOptions { SnapshotBytesPerSecondMax = 14_000 }, CrowdViewTests.Storages(40));
        rig.Servers[0].SnapshotWorkers = workers;
        rig.Gather(players: 150, Square.Inland, hasFarTier: true, watchers: 0);
        return rig;
    }

    private static string HashOfAllMessages(Workers? workers)
    {
        var rig = Crowd(workers);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        rig.Walkers.ForEach(walker => walker.Sent = message => hash.AppendData(message));
        rig.Run(3 * ProtocolLimits.TickRate);
        return Convert.ToHexString(hash.GetHashAndReset());
    }

    private sealed class Workers(int threads) : ISnapshotWorkers
    {
        public int Threads => threads;

        public int Runs { get; private set; }

        public void Run(int jobs, Action<int, int> work)
        {
            Runs++;
            Parallel.For(0, threads, thread =>
            {
                for (var job = (thread + Runs) % threads; job < jobs; job += threads)
                    work(thread, job);
            });
        }
    }
}
