using Microsoft.AspNetCore.Authorization;
using Npgsql;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// Refuses an access token whose login has ended, on every route that needs one. It also aborts a running request, such as a WebSocket,
/// when its login or API key ends.
/// </summary>
internal sealed partial class AccessCheck(RequestDelegate next, LiveLogins logins, NpgsqlDataSource database, ILogger<AccessCheck> logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    public async Task InvokeAsync(HttpContext context)
    {
        var isGuarded = context.GetEndpoint()?.Metadata.GetMetadata<IAuthorizeData>() is not null;
        if (isGuarded && context.Features.Get<ApiKey>() is { } key)
        {
            await RunWhileAsync(context, async token => await ApiKeyRows.UseAsync(database, key, token) is not null);
        }
        else if (isGuarded && context.User.Identity is { IsAuthenticated: true, AuthenticationType: not ApiKeyHandler.Name })
        {
            var login = PlayerTokens.TryRead(context.User, out var player, out _) ? PlayerTokens.LoginIdOf(context.User) : Guid.Empty;
            await (await logins.CheckAsync(player, login, context.RequestAborted) switch
            {
                (_, { } ban) => Problems.Of(StatusCodes.Status403Forbidden, ban).ExecuteAsync(context),
                (false, _) => Problems.LoginEnded().ExecuteAsync(context),
                _ => RunWhileAsync(context, async token => (await logins.CheckAsync(player, login, token)).IsLive),
            });
        }
        else
        {
            await next(context);
        }
    }

    private async Task RunWhileAsync(HttpContext context, Func<CancellationToken, Task<bool>> hasAccess)
    {
        var running = next(context);
        using var timer = new PeriodicTimer(Interval);
        while (await Task.WhenAny(running, timer.WaitForNextTickAsync().AsTask()) != running)
        {
            var checking = HasEndedAsync(hasAccess);
            if (await Task.WhenAny(running, checking) != running && await checking)
            {
                context.Abort();
                break;
            }
        }

        await running;
    }

    // An outage of the database ends nothing: that is when operators need the live map.
    private async Task<bool> HasEndedAsync(Func<CancellationToken, Task<bool>> hasAccess)
    {
        try
        {
            return !await hasAccess(CancellationToken.None);
        }
        catch (NpgsqlException problem)
        {
            Log.CannotCheck(logger, problem.Message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(4101, LogLevel.Debug, "Cannot check whether a running request still has access: {Problem}")]
        public static partial void CannotCheck(ILogger logger, string problem);
    }
}
