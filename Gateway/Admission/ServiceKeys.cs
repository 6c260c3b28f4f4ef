using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>The API keys of services that are deployed with the mesh. Each is a setting, <c>ServiceKeys:ROLE:NAME</c>.</summary>
internal sealed class ServiceKeys
{
    private const string Section = "ServiceKeys";
    private const int LengthMin = 32;

    private readonly List<(string Name, OperatorRole Role, byte[] Hash)> _keys = [];

    /// <exception cref="InvalidOperationException">A setting is invalid.</exception>
    public ServiceKeys(IConfiguration configuration)
    {
        foreach (var (setting, text) in configuration.GetSection(Section).AsEnumerable().Where(one => one.Value is not null))
        {
            if (setting.Split(':') is not [_, var roleName, var name] || EnumNames.Parse<OperatorRole>(roleName) is not { } role)
                throw new InvalidOperationException($"{setting} must be {Section}:ROLE:NAME, for {EnumNames.Forms<OperatorRole>()}.");

            var key = SecretText.OneLine(text);
            if (key.Length < LengthMin || !key.All(one => char.IsAsciiLetterOrDigit(one) || "-._~+/=".Contains(one)))
                throw new InvalidOperationException($"{setting} must be at least {LengthMin} letters, digits or any of -._~+/=.");

            _keys.Add((name, role, Hash(key)));
        }
    }

    /// <summary>The service whose key is the request's bearer token, if any.</summary>
    public (string Name, OperatorRole Role)? Find(HttpRequest request)
    {
        if (_keys.Count == 0 || !AuthenticationHeaderValue.TryParse(request.Headers.Authorization, out var header)
            || !header.Scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase))
            return null;

        var shown = Hash(header.Parameter ?? "");
        return _keys.Find(key => CryptographicOperations.FixedTimeEquals(key.Hash, shown)) is ({ } name, var role, _) ? (name, role) : null;
    }

    private static byte[] Hash(string key) => SHA256.HashData(Encoding.UTF8.GetBytes(key));
}
