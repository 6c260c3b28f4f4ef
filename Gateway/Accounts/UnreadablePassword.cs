using System.Security.Cryptography;
using Microsoft.AspNetCore.Diagnostics;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Answers a request for an account whose password hash cannot be decrypted, and logs the reason.</summary>
internal sealed partial class UnreadablePassword(ILogger<UnreadablePassword> logger) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(HttpContext context, Exception exception, CancellationToken cancellation)
    {
        if (exception is not CryptographicException)
            return false;

        Log.CannotDecrypt(logger, exception.Message);
        await Problems.Of(StatusCodes.Status500InternalServerError, "The gateway cannot decrypt the stored credentials. Ask an operator for help.")
            .ExecuteAsync(context);
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(4083, LogLevel.Error, "A request failed: {Problem} Add the key to Accounts:Keys, or run 'ops player reset-password'.")]
        public static partial void CannotDecrypt(ILogger logger, string problem);
    }
}
