using System.Net;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Certificates;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>Recognises a request from this machine.</summary>
internal static class LocalCaller
{
    public static bool Is(HttpContext context) => context.Connection.RemoteIpAddress is { } address &&
        IPAddress.IsLoopback(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address) && IsOwnName(context);

    // A stranger's page in the developer's browser comes from this machine, too, once its name is turned to 127.0.0.1 (DNS rebinding).
    private static bool IsOwnName(HttpContext context) => IPAddress.TryParse(context.Request.Host.Host, out _) ||
        new[] { "localhost", context.RequestServices.GetRequiredService<IOptions<GatewayOptions>>().Value.Domain }
            .Any(own => own is { Length: > 0 } && $".{context.Request.Host.Host}".EndsWith($".{own}", StringComparison.OrdinalIgnoreCase));
}
