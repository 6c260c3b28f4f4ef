using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Mesh;

public sealed class RegionIntentTests
{
    [Theory]
    [InlineData(RegionIntent.Move, 14)]
    [InlineData(RegionIntent.Retire, 13)]
    [InlineData(RegionIntent.Split, 10)]
    [InlineData(RegionIntent.Merge, 9)]
    internal void A_snapshot_stores_each_intent_as_its_own_flag(RegionIntent intent, int bytesFromEnd)
    {
        var expected = Snapshot(RegionIntent.None);
        expected[^bytesFromEnd] = 1;

        Assert.Equal(expected, Snapshot(intent));
        Assert.True(MeshSnapshot.TryRead(expected, out var read));
        Assert.Equal(intent, read.Regions[Given.Region].Intent);
    }

    [Theory]
    [InlineData(13)]
    [InlineData(9)]
    public void A_snapshot_with_two_intents_for_a_region_is_refused(int bytesFromEnd)
    {
        var bytes = Snapshot(RegionIntent.Move);
        bytes[^bytesFromEnd] = 1;

        Assert.False(MeshSnapshot.TryRead(bytes, out _));
    }

    private static byte[] Snapshot(RegionIntent intent)
    {
        var state = Given.OwnedRegion();
        var region = state.Regions[Given.Region];
        return MeshSnapshot.Write(state.Replace([region], [region with { Intent = intent }]));
    }
}
