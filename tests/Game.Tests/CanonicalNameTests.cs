using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game.Tests;

public class CanonicalNameTests
{
    [Theory]
    [InlineData("Red Café", "Red Café")]
    [InlineData("Red\u200B Ca\u2060f\u00ADé", "Red Café")]
    [InlineData("Red Cafe\u0301", "Red Café")]
    [InlineData("Red Cafe\u200D\u0301\uFE0F", "Red Café")]
    [InlineData(" Ｒ𝐞d\u3000\u2800Café\u3164", "Red Café")]
    [InlineData("Vie\u0302\u0323t", "Việt")]
    [InlineData("\u1112\u1161\u11AB글", "한글")]
    [InlineData("Straße 你好 Ёж 🐑", "Straße 你好 Ёж 🐑")]
    [InlineData("\u200B \U000E0041", "")]
    public void Spellings_that_look_alike_have_the_form_that_a_keyboard_types(string typed, string expected) =>
        Assert.Equal(expected, CanonicalName.Of(new ShortText(typed)));

    /// <summary>The hash was computed with Python's unicodedata and Perl's list of default ignorables. Stored ids depend on it.</summary>
    [Fact]
    public void The_form_of_every_character_is_that_of_Unicode_14()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var codes = Enumerable.Range(0, 0x30000).Concat(Enumerable.Range(0xE0000, 0x1100));
        foreach (var rune in codes.Where(code => Rune.IsValid(code) && !PlayerText.IsForbidden(code)).Select(code => new Rune(code)))
            hash.AppendData(Encoding.UTF8.GetBytes(CanonicalName.Of(new ShortText($"a{rune}\u0323\u0301{rune}")) + "\n"));

        Assert.Equal("c0517046c4a8e6770099e650d2a648afa7cf6f4e17c70c1909c199d210ca8b74", Convert.ToHexStringLower(hash.GetHashAndReset()));
    }
}
