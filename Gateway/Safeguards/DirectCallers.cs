using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Safeguards;

/// <summary>
/// An ingress comes by the HTTP port and says whose request it brings. Who comes by TLS has nobody in front, unless it is a trusted proxy: believing
/// what it says of its address would let it past all limits by address.
/// </summary>
internal sealed class DirectCallers(IOptions<ProxyOptions> proxies) : IStartupFilter
{
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use((context, further) =>
        {
            if (context.Request.IsHttps && !proxies.Value.Trusts(context.Connection.RemoteIpAddress))
            {
                context.Request.Headers.Remove("X-Forwarded-For");
                context.Request.Headers.Remove("X-Forwarded-Proto");
            }

            return further(context);
        });
        next(app);
    };
}
