using System.Net;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Keeps requests to this machine away from the proxy in <c>HTTP_PROXY</c>, which .NET would otherwise use for them too.</summary>
public sealed class LoopbackBypass(IWebProxy proxy) : IWebProxy
{
    /// <inheritdoc/>
    public ICredentials? Credentials { get => proxy.Credentials; set => proxy.Credentials = value; }

    /// <summary>Applies it to every HTTP client of the process that has no proxy settings of its own.</summary>
    public static void Install() => HttpClient.DefaultProxy = new LoopbackBypass(HttpClient.DefaultProxy);

    /// <inheritdoc/>
    public Uri? GetProxy(Uri destination) => proxy.GetProxy(destination);

    /// <inheritdoc/>
    public bool IsBypassed(Uri host) => host.IsLoopback || proxy.IsBypassed(host);
}
