using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game.Tests;

public sealed class LayoutTests
{
    [Fact]
    public void Fields_are_encoded_in_order_without_padding()
    {
        var slots = new Slots();
        slots[2] = 0x0605;
        var value = new Mixed(true, 0x0102, new PlayerId(3), DayOfWeek.Thursday, slots, new Tight(7, 8), Vector2.UnitY);
        var layout = Layout.Of<Mixed>(Layout.Roles.Component);

        var bytes = layout.Encode(value, new byte[255]);

        Assert.Equal(
            "01 0201000000000000 030000000000000001 04000000 000000000506 0708000000 000000000000803F".Replace(" ", ""), Convert.ToHexString(bytes));
        Assert.Equal(bytes, layout.Encode(layout.Decode<Mixed>(bytes), new byte[255]));
        Assert.Equal(
            ["Flag: Boolean", "Count: Int64", "Who.Value: UInt64", "Who.IsPlayer: Boolean", "Day: Int32", "Slots[0]: UInt16"],
            layout.Fields.Take(6).Select(field => $"{field.Name}: {field.Type}"));
    }

    [Fact]
    public void An_appended_field_reads_as_zero_and_survives_a_build_that_lacks_it()
    {
        var (before, after) = (Layout.Of<Before>(Layout.Roles.Component), Layout.Of<After>(Layout.Roles.Component));
        var (block, length) = (new byte[32], 0);

        Set(9, [1, 2, 3]);
        Set(1, before.Encode(new Before(5), new byte[255]));
        Assert.Equal(new After(5, 0), Read());
        Set(1, after.Encode(new After(5, 7), new byte[255]));
        Set(1, before.Encode(new Before(0), new byte[255]));

        Assert.Equal(new After(0, 7), Read());
        Set(1, after.Encode(default(After), new byte[255]));
        Assert.Equal([9, 3, 1, 2, 3], block[..length]);
        Assert.False(ComponentBlock.TrySet(block, ref length, 2, Enumerable.Repeat((byte)1, 26).ToArray()));
        Assert.Equal(5, length);

        void Set(byte number, ReadOnlySpan<byte> value) => Assert.True(ComponentBlock.TrySet(block, ref length, number, value));

        After Read() => after.Decode<After>(ComponentBlock.Find(block.AsSpan(0, length), 1));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("0101050200", true)]
    [InlineData("0102FF", false)]
    [InlineData("02000100", false)]
    [InlineData("01", false)]
    public void A_block_is_valid_if_its_components_are_whole_and_in_order(string hex, bool isValid) =>
        Assert.Equal(isValid, ComponentBlock.IsValid(Convert.FromHexString(hex)));

    [Component(1, Seen.Never)]
    private record struct Mixed(bool Flag, long Count, EntityId Who, DayOfWeek Day, Slots Slots, Tight Tight, Vector2 Way);

    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private record struct Tight(byte Small, int Large);

    [Component(1, Seen.Never)]
    private record struct Before(int Level);

    [Component(1, Seen.Never)]
    private record struct After(int Level, byte Rank);

    [InlineArray(3)]
    private struct Slots
    {
        private ushort _first;
    }
}
