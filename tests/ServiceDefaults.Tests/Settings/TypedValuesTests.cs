using System.Globalization;

namespace PlanetarySurvival.ServiceDefaults.Tests.Settings;

public sealed class TypedValuesTests
{
    [Theory]
    [InlineData("0", 0)]
    [InlineData("250ms", 0.25)]
    [InlineData(" 90s\r\n", 90)]
    [InlineData("1h30m", 5400)]
    [InlineData("1.5 Hours", 5400)]
    [InlineData("7 days", 604_800)]
    [InlineData("2w", 1_209_600)]
    [InlineData("00:00:00.200", 0.2)]
    [InlineData("0:5:0", 300)]
    [InlineData("24:00:00", 86_400)]
    [InlineData("30.00:00:00", 2_592_000)]
    public void A_duration_is_read(string text, double seconds) => Assert.Equal(TimeSpan.FromSeconds(seconds), Durations.Parse(text));

    [Theory]
    [InlineData("")]
    [InlineData("30")]
    [InlineData("05:00")]
    [InlineData("3M")]
    [InlineData("1 month")]
    [InlineData("-1d")]
    [InlineData("1,5h")]
    [InlineData("99999999999d")]
    public void An_ambiguous_duration_is_refused(string text) => Assert.Null(Durations.Parse(text));

    [Theory]
    [InlineData("2099-01-02", "2099-01-02T00:00:00Z")]
    [InlineData("2099-01-02T03:04:05", "2099-01-02T03:04:05Z")]
    [InlineData("2099-01-02 03:04:05Z", "2099-01-02T03:04:05Z")]
    [InlineData(" 2099-01-02 03:04 UTC\n", "2099-01-02T03:04:00Z")]
    [InlineData("2099-01-02T03:04:05+0100", "2099-01-02T02:04:05Z")]
    [InlineData("2099-01-02 03:04:05+01", "2099-01-02T02:04:05Z")]
    [InlineData("2099-01-02T03:04:05 01:00", "2099-01-02T02:04:05Z")]
    [InlineData("2099/01/02", "2099-01-02T00:00:00Z")]
    [InlineData("Fri, 02 Jan 2099 03:04:05 GMT", "2099-01-02T03:04:05Z")]
    public void A_timestamp_is_read_as_UTC(string text, string expected) =>
        Assert.Equal(DateTimeOffset.Parse(expected, CultureInfo.InvariantCulture), Timestamps.Parse(text));

    [Theory]
    [InlineData("")]
    [InlineData("01/02/2099")]
    [InlineData("01.02.2099")]
    [InlineData("18:00")]
    [InlineData("Jan 2")]
    [InlineData("4070908800")]
    [InlineData("2099-01-02 03:04 CET")]
    [InlineData("2099-02-30")]
    public void An_ambiguous_timestamp_is_refused(string text) => Assert.Null(Timestamps.Parse(text));

    [Theory]
    [InlineData("0123456789abcdef\n")]
    [InlineData("0123456789abcdef \r\n\r\n")]
    [InlineData("\uFEFF0123456789abcdef")]
    [InlineData("01234567\r\n89abcdef\r\n")]
    public void The_mesh_secret_is_the_same_however_it_was_saved(string text) =>
        Assert.Equal("0123456789abcdef", new MeshSecretOptions { Secret = text }.Secret);
}
