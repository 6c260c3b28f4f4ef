using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

/// <summary>A ghost walks 4 mm a tick on its own server, which sends its state in every third tick.</summary>
public sealed class GhostSampleTests
{
    private const int Ticks = 900;
    private const int SettledFrom = 300;

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Each_update_has_a_new_state_of_the_same_age_although_the_states_arrive_with_jitter(int jitterTicks)
    {
        var updates = Watch(jitterTicks, snapshotInterval: 1);

        Assert.Equal((Ticks - SettledFrom) / 3, updates.Count);
        Assert.Single(updates.Select(update => update.Tick - update.MadeTick).Distinct());
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_client_with_fewer_snapshots_still_gets_each_state(int snapshotInterval) =>
        Assert.Equal((Ticks - SettledFrom) / 3, Watch(jitterTicks: 0, snapshotInterval).DistinctBy(update => update.MadeTick).Count());

    private static List<(int Tick, int MadeTick)> Watch(int jitterTicks, int snapshotInterval)
    {
        var (scene, view, client, random) = (new Scene(), new ClientView(), new SeenWorld(), new Random(1));
        var share = SnapshotShare.Of(ClientPath.Unknown, 28_000, snapshotInterval);
        var viewer = new Viewer(new PlayerId(1), new GridPlace(0, 4_000_000, 0), System.Numerics.Vector3.UnitX);
        var (buffer, seen) = (new byte[ProtocolLimits.DatagramBytesMax], default(SnapshotsSeen));
        var (made, heard, nextArrival) = (0, 0u, 3);
        var updates = new List<(int Tick, int MadeTick)>();
        var encoder = new SceneEncoder(scene);
        for (var tick = 1u; tick <= Ticks; tick++)
        {
            if (tick == nextArrival)
            {
                made += 3;
                heard = tick - 1;
                nextArrival = made + 3 + random.Next(jitterTicks + 1);
            }

            var frame = new EntityFrame(new GridPlace(2 * made, 4_000_000, 0), 0, IsGhost: true, default);
            scene.Begin(tick);
            scene.ShowGhost(EntityTraits.Avatar(new PlayerId(2)), frame, heard);
            scene.End();
            if (tick % snapshotInterval != 0)
                continue;

            if (view.IsLookDue(scene, viewer.Player))
                view.Look(encoder, viewer, share);
            var own = new Snapshot(tick, new RegionId(0, 0, 1, 0), 1, 1, tick, tick, default, default);
            Assert.True(client.TryRead(buffer.AsSpan(0, view.Write(buffer, encoder, own, seen, share)), out _));
            seen = seen.With(tick);
            if (tick > SettledFrom && client.Avatars is [var ghost] && ghost.Tick == tick)
                updates.Add(((int)tick, GridPlace.Of(ghost.Place).X / 2));
        }

        return updates;
    }
}
