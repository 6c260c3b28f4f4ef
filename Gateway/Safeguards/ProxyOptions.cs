using System.ComponentModel.DataAnnotations;
using System.Net;

namespace PlanetarySurvival.Gateway.Safeguards;

/// <summary>The proxies and load balancers whose <c>X-Forwarded-For</c> the gateway believes.</summary>
internal sealed class ProxyOptions : IValidatableObject
{
    public const string Section = "Gateway";

    private IPNetwork[]? _networks;

    /// <summary>IP addresses and CIDR ranges, separated by commas or white space.</summary>
    public string TrustedProxies { get; set; } = "";

    public IEnumerable<IPNetwork> Networks() => _networks ??= [.. Entries().Select(entry => Parse(entry)!.Value)];

    public bool Trusts(IPAddress? address) =>
        address is not null && Networks().Any(network => network.Contains(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address));

    public IEnumerable<ValidationResult> Validate(ValidationContext context) => Entries().Where(entry => Parse(entry) is null).Select(entry =>
        new ValidationResult($"Gateway:TrustedProxies contains '{entry}'; expected IP addresses or CIDR ranges such as 10.0.0.7, 10.1.0.0/16."));

    // IPAddress also reads "10" and "10.1" as addresses.
    private static IPNetwork? Parse(string entry) =>
        !entry.Contains(':') && entry.Count('.') != 3 ? null
        : IPNetwork.TryParse(entry, out var network) ? network
        : IPAddress.TryParse(entry, out var address) ? new IPNetwork(address, 8 * address.GetAddressBytes().Length)
        : null;

    private string[] Entries() => TrustedProxies.Split([',', ';', ' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
