using PlanetarySurvival.Gateway.Passwords;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class CheapHashTests
{
    [Theory]
    [InlineData("", "bot-1", 19456)]
    [InlineData("bot-", "botany", 19456)]
    [InlineData("Bot-", "bot-1", 8)]
    public void Only_names_with_the_configured_prefix_get_a_cheap_hash(string prefix, string name, int kibibytes)
    {
        var hash = PasswordHash.Hash("a password", new AccountOptions { CheapHashPrefix = prefix }.HasCheapHash(name));

        Assert.StartsWith($"$argon2id$v=19$m={kibibytes},t=2,p=1$", hash, StringComparison.Ordinal);
        Assert.True(PasswordHash.Verify("a password", hash));
        Assert.False(PasswordHash.Verify("another", hash));
    }
}
