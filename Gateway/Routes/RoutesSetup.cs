using System.Net.Http.Headers;
using System.Security.Claims;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Certificates;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Operators;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;
using Yarp.ReverseProxy.Configuration;
using Yarp.ReverseProxy.Forwarder;
using Yarp.ReverseProxy.Health;
using Yarp.ReverseProxy.Model;
using Yarp.ReverseProxy.Transforms;

namespace PlanetarySurvival.Gateway.Routes;

/// <summary>The reverse proxy in front of the programs' HTTP APIs.</summary>
internal static class RoutesSetup
{
    private static readonly ClaimsPrincipal s_developer = new(new ClaimsIdentity(
        [new Claim(ClaimTypes.Name, "a page on this machine"), new Claim(ClaimTypes.Role, nameof(OperatorRole.Operator))], "development"));

    public static void AddRoutes(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<IProxyConfigProvider, MeshProxyConfig>();
        builder.Services.AddSingleton<ServerChoice>();

        // YARP keeps a failed destination out for at least its detection window, which is a minute by default.
        builder.Services.Configure<TransportFailureRateHealthPolicyOptions>(
            policy => policy.DetectionWindowSize = MeshRoutes.ProbeInterval);
        builder.Services.AddReverseProxy().AddTransforms(context =>
        {
            if (context.Cluster?.ClusterId != MeshRoutes.Coordinators || context.Route.AuthorizationPolicy != AdmissionSetup.LocalDevelopmentOrKey)
                return;

            var secret = context.Services.GetRequiredService<IOptions<MeshSecretOptions>>().Value.Secret;
            context.AddRequestTransform(transform =>
            {
                // Who may not look, or not change anything, did not get this far.
                transform.ProxyRequest.Headers.Authorization = new AuthenticationHeaderValue("Bearer", secret);
                return ValueTask.CompletedTask;
            });
        });
    }

    /// <summary>With a domain, <c>api.DOMAIN/…</c> is <c>/api/…</c>, and likewise the coordinators.</summary>
    public static void UseHosts(this WebApplication app)
    {
        if (app.Services.GetRequiredService<IOptions<GatewayOptions>>().Value.Domain is { Length: > 0 } domain)
        {
            app.Use((context, next) =>
            {
                var request = context.Request;
                var api = MeshRoutes.Apis.FirstOrDefault(api => request.Host.Host.Equals($"{api}.{domain}", StringComparison.OrdinalIgnoreCase));
                if (api is not null && !request.Path.StartsWithSegments($"/{api}"))
                    request.Path = $"/{api}{request.Path}";
                return next(context);
            });
        }

        app.UseRouting();
    }

    public static void MapRoutes(this WebApplication app) => app.MapReverseProxy(proxy =>
    {
        proxy.Use(ChooseAsync);
        proxy.UseLoadBalancing();
        proxy.UsePassiveHealthChecks();
    });

    private static async Task ChooseAsync(HttpContext context, RequestDelegate next)
    {
        var proxy = context.GetReverseProxyFeature();
        if (proxy.Cluster.Config.ClusterId is not (MeshRoutes.GameServers or MeshRoutes.Coordinators))
        {
            await next(context);
            return;
        }

        var available = proxy.AvailableDestinations;
        var (isCertain, problem) = await NarrowAsync(context, proxy);
        if (problem is not null)
        {
            await problem.ExecuteAsync(context);
            return;
        }

        TakePrefix(context.Request);
        await next(context);

        // Whatever may change something is never sent twice.
        if (HttpMethods.IsGet(context.Request.Method) && !isCertain && !context.Response.HasStarted &&
            context.GetForwarderErrorFeature()?.Error == ForwarderError.Request &&
            available.Where(destination => destination != proxy.ProxiedDestination).ToArray() is { Length: > 0 } others)
        {
            context.Features.Set<IForwarderErrorFeature>(null);
            context.Response.StatusCode = StatusCodes.Status200OK;
            proxy.AvailableDestinations = others;
            await next(context);
        }
    }

    /// <summary>Leaves those who may answer, and says whether it must be a certain one; or what to answer instead.</summary>
    private static async Task<(bool IsCertain, IResult? Problem)> NarrowAsync(HttpContext context, IReverseProxyFeature proxy)
    {
        if (!await MayAsync(context))
            return (false, Problems.Of(StatusCodes.Status403Forbidden, "Changes require an operator or admin API key, sent as a bearer token."));

        var services = context.RequestServices;
        string? server = null;
        if (proxy.Cluster.Config.ClusterId == MeshRoutes.GameServers)
        {
            (server, var problem) = await services.GetRequiredService<ServerChoice>().FindAsync(context);
            if (problem is not null)
                return (false, problem);
            if (server is not null && !TryKeep(proxy, proxy.AllDestinations, server))
                return (false, Problems.Of(StatusCodes.Status404NotFound, $"Game server {server} does not exist or is not ready."));
        }
        else
        {
            // Any coordinator may answer if the leader is not known, or does not.
            _ = TryKeep(proxy, proxy.AvailableDestinations, MeshRoutes.CoordinatorName(services.GetRequiredService<MeshBoard>().Current.LeaderIndex));
        }

        return (server is not null, proxy.AvailableDestinations.Count == 0 ? Problems.ComeBack(context, "No backend is available.", seconds: 1) : null);
    }

    /// <summary>The program behind sees the rest of the path alone, and is told what stood before it.</summary>
    private static void TakePrefix(HttpRequest request)
    {
        var path = request.Path.Value!;
        var prefix = path[..^$"{request.RouteValues["rest"]}".Length].TrimEnd('/');
        (request.PathBase, request.Path) = (prefix, path[prefix.Length..]);
    }

    /// <summary>Whoever may look may ask. What changes something is for operators, and written down first.</summary>
    private static async Task<bool> MayAsync(HttpContext context)
    {
        if (HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method))
            return true;

        // Without a key only a developer comes so far, on the own machine. The live map may do there what it does for operators; other pages may not.
        if (!context.User.HasClaim(claim => claim.Type == ClaimTypes.Role) && context.Request.Headers["Sec-Fetch-Site"] == "same-origin")
            context.User = s_developer;
        if (!context.User.IsInRole(nameof(OperatorRole.Operator)) && !context.User.IsInRole(nameof(OperatorRole.Admin)))
            return false;

        await context.RequestServices.GetRequiredService<AuditLog>().NoteAsync(
            context.User, $"{context.Request.Method} {context.Request.Path.ToUriComponent()}", $"{context.Request.QueryString}", context.RequestAborted);
        return true;
    }

    private static bool TryKeep(IReverseProxyFeature proxy, IReadOnlyList<DestinationState> among, string name)
    {
        if (among.FirstOrDefault(destination => destination.DestinationId == name) is not { } one)
            return false;

        proxy.AvailableDestinations = one;
        return true;
    }
}
