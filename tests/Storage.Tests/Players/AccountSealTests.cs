using System.Security.Cryptography;

namespace PlanetarySurvival.Storage.Tests.Players;

public sealed class AccountSealTests
{
    private const string Old = "the key of last year is long enough";
    private const string New = "the key of this year is long enough";
    private const string Hash = "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$aGFzaA";

    [Fact]
    public void The_first_key_seals_and_all_of_them_open()
    {
        var (before, between, after) = (AccountSeal.Of(Old)!, AccountSeal.Of($"{New}, {Old}\n")!, AccountSeal.Of(New)!);
        var old = before.Seal(7, Hash);

        var anew = between.Seal(7, between.Open(7, old));

        Assert.Equal((true, false, true), (before.IsNewest(old), between.IsNewest(old), between.IsNewest(anew)));
        Assert.Equal(Hash, after.Open(7, anew));
        Assert.NotEqual(anew, between.Seal(7, Hash));
        var missing = Assert.Throws<CryptographicException>(() => after.Open(7, old));
        Assert.Equal(
            $"The password of player 0000000000000007 is encrypted with the key {old.Split(':')[1]}, which is not among the configured keys.", missing.Message);
    }

    [Fact]
    public void What_was_changed_or_comes_from_another_row_does_not_open()
    {
        var seal = AccountSeal.Of(New)!;
        var stored = seal.Seal(7, Hash);
        var (head, body) = (stored[..^stored.Split(':')[2].Length], Convert.FromBase64String(stored.Split(':')[2]));

        for (var i = 0; i < body.Length; i++)
        {
            var changed = body.ToArray();
            changed[i] ^= 1;
            Assert.Throws<CryptographicException>(() => seal.Open(7, head + Convert.ToBase64String(changed)));
        }

        Assert.Throws<CryptographicException>(() => seal.Open(8, stored));
        for (var length = 0; length < stored.Length; length++)
            Assert.Throws<CryptographicException>(() => seal.Open(7, stored[..length]));
    }

    [Fact]
    public void A_key_of_tokens_opens_as_nothing_else()
    {
        var (seal, id) = (AccountSeal.Of(New)!, Guid.NewGuid());
        var stored = seal.Seal(id, "a private key");

        Assert.Equal("a private key", seal.Open(id, stored));
        Assert.Throws<CryptographicException>(() => seal.Open(Guid.NewGuid(), stored));
        Assert.Throws<CryptographicException>(() => seal.Open(7, stored));
        Assert.Throws<CryptographicException>(() => seal.Open(id, "$a private key that nobody sealed"));
        Assert.Equal((true, false), (seal.IsKnown(stored), AccountSeal.Of(Old)!.IsKnown(stored)));
    }

    [Theory]
    [InlineData(New + "\n" + Old + "\n")]
    [InlineData("\uFEFF" + New + "\r\n\r\n" + Old + "\r\n")]
    [InlineData(New + ",\n  " + Old)]
    [InlineData("# Newest first, and rotated every year in December.\n" + New + "\n" + Old)]
    public void Keys_on_separate_lines_are_a_list(string keys)
    {
        var seal = AccountSeal.Of(keys)!;

        Assert.Equal("hash", seal.Open(7, AccountSeal.Of(Old)!.Seal(7, "hash")));
        Assert.Equal("hash", AccountSeal.Of(New)!.Open(7, seal.Seal(7, "hash")));
    }

    /// <summary>The ids are those that release 0.9 derives from the whole text.</summary>
    [Theory]
    [InlineData("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\nbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb\n", "c18f0245")]
    [InlineData("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\nwrapped==\n", "e60ed789")]
    public void Lines_that_were_read_as_one_key_still_open_what_it_sealed(string keys, string id) => Assert.Contains(id, AccountSeal.Of(keys)!.Ids);

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("too short")]
    [InlineData(New + ",")]
    [InlineData(New + ",too short")]
    public void Keys_that_are_easy_to_guess_are_none(string? keys) => Assert.Null(AccountSeal.Of(keys));
}
