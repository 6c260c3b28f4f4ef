using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Tests.Structures;

public class BuildRulesTests
{
    private static readonly WorldPosition Foot = WorldPosition.FromMetres(0, BodyGround.SurfaceMetres, 0);
    private static readonly StructureKind Shed = new(new(40), "shed", default, BodyShape.Box(1.5f, 1, 0.5f), 7);

    [Theory]
    [InlineData(0, 1, 0, 0)]
    [InlineData(0, -1, 0, 12345)]
    [InlineData(1, 0, 0, 40000)]
    [InlineData(0.1, 0.2, -1, 8192)]
    [InlineData(-0.6, 0.5, 0.4, 50000)]
    [InlineData(-0.6, -0.5, 0.4, 32768)]
    public void A_structure_stands_upright_wherever_it_is_on_the_planet(double x, double y, double z, int yaw)
    {
        var up = Vector3.Normalize(new Vector3((float)x, (float)y, (float)z));
        var foot = WorldPosition.FromMetres(up.X * 3000.0, up.Y * 3000.0, up.Z * 3000.0);

        var body = BuildRules.Standing(Shed, new BodyId(1), foot, (ushort)yaw);

        var rotation = new Quaternion(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W);
        Assert.Equal(1, rotation.Length(), 5);
        Assert.Equal(0, (Vector3.Transform(Vector3.UnitY, rotation) - up).Length(), 3);
        Assert.Equal(3001, Math.Sqrt(body.X * body.X + body.Y * body.Y + body.Z * body.Z), 2);

        // To its back looks who has this yaw.
        var frame = new World.Space.SurfaceFrame(World.Space.DoubleVector.From(foot));
        var back = frame.Forward * Math.Cos(yaw * Math.Tau / 65536) + frame.Right * Math.Sin(yaw * Math.Tau / 65536);
        Assert.Equal(0, (Vector3.Transform(Vector3.UnitZ, rotation) - back.ToSingle()).Length(), 3);
    }

    [Theory]
    [InlineData(0, 0, ActionRefusal.None)]
    [InlineData(0.25, 0, ActionRefusal.None)]
    [InlineData(0.6, 0, ActionRefusal.Unsupported)]
    [InlineData(0, 1, ActionRefusal.Unsupported)]
    [InlineData(0, -1, ActionRefusal.Blocked)]
    public void The_ground_bears_it_if_it_is_even_enough(double slope, double metresAbove, ActionRefusal expected)
    {
        var field = BodyGround.Of((x, y, z) => BodyGround.FlatDepth(x, y, z) + slope * x);

        Assert.Equal(expected, BuildRules.Check(field, Standing(0, metresAbove, 0)));
    }

    [Fact]
    public void A_rock_that_stands_out_between_the_corners_is_in_the_way()
    {
        var field = BodyGround.Of((x, y, z) => Math.Max(BodyGround.FlatDepth(x, y, z), 1 - Math.Sqrt(x * x + z * z) - Math.Max(0, y - 3001.5)));

        Assert.Equal(ActionRefusal.Blocked, BuildRules.Check(field, Standing(0, 0, 0)));
        Assert.Equal(ActionRefusal.None, BuildRules.Check(field, Standing(5, 0, 0)));
    }

    [Fact]
    public void Two_structures_may_stand_side_by_side_but_not_in_each_other()
    {
        Assert.True(BuildRules.Overlap(Standing(0, 0, 0), Standing(2.9, 0, 0)));
        Assert.False(BuildRules.Overlap(Standing(0, 0, 0), Standing(3.1, 0, 0)));
        Assert.False(BuildRules.Overlap(Standing(0, 0, 0), Standing(0, 0, 1.1)));
        Assert.True(BuildRules.Overlap(Standing(0, 0, 0), Standing(0, 0, 1.1, yaw: 16384)));
    }

    [Theory]
    [InlineData(0, 0, true)]
    [InlineData(1.8, 0, true)]
    [InlineData(2.0, 0, false)]
    [InlineData(0, 1.0, false)]
    public void Nobody_is_built_in(double x, double z, bool expected)
    {
        var feet = new DoubleVector(x, BodyGround.SurfaceMetres, z);

        Assert.Equal(expected, SolidBox.Around(Standing(0, 0, 0)).HasBodyAt(feet));
    }

    private static BodyRecord Standing(double x, double y, double z, ushort yaw = 0)
    {
        const double unit = WorldPosition.UnitsPerMetre;
        return BuildRules.Standing(Shed, new BodyId(1), Foot.Offset((long)(x * unit), (long)(y * unit), (long)(z * unit)), yaw);
    }
}
