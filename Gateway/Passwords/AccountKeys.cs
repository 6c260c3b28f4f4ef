using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>The seal of <c>Accounts:Keys</c>, which follows their file. While that is missing or has no keys, those from before stay.</summary>
[LogCategory("PlanetarySurvival.Gateway.Accounts.AccountKeys")]
internal sealed partial class AccountKeys : IDisposable
{
    private readonly IDisposable _following;

    public AccountKeys(IOptions<AccountOptions> options, IConfiguration configuration, ILogger<AccountKeys> logger)
    {
        Seal = AccountSeal.Of(options.Value.Keys)!;
        _following = ChangeToken.OnChange(configuration.GetReloadToken, Read);
        Read();

        void Read()
        {
            if (Seal.TryReplaceKeys(configuration.GetSection(AccountOptions.Section)[nameof(AccountOptions.Keys)]))
                Log.Read(logger, Seal.KeyIds);
            else
                Log.Refused(logger, AccountSeal.Rule);
        }
    }

    public AccountSeal Seal { get; }

    public void Dispose() => _following.Dispose();

    private static partial class Log
    {
        [LoggerMessage(4080, LogLevel.Information, "Loaded the account encryption keys {Ids}; the first one encrypts new data.")]
        public static partial void Read(ILogger logger, string ids);

        [LoggerMessage(4081, LogLevel.Error, "Keeping the previous account encryption keys: Accounts:Keys must be {Rule}.")]
        public static partial void Refused(ILogger logger, string rule);
    }
}
