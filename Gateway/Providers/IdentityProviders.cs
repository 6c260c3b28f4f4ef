namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Has the right provider verify a proof.</summary>
internal sealed partial class IdentityProviders(IEnumerable<IIdentityProvider> providers, ILogger<IdentityProviders> logger)
{
    private const int RetryAfterSeconds = 5;

    /// <summary>The verified proof, or the problem to answer with. A refused proof gets <paramref name="refusedStatus"/>.</summary>
    public async Task<(VerifiedProof? Proof, IResult? Problem)> VerifyAsync(HttpContext context, IdentityProof? proof, int refusedStatus)
    {
        if (proof?.Provider?.Trim().ToLowerInvariant() is not { } name || proof.Token?.Trim() is not { Length: > 0 } token)
            return (null, Problems.Bad("A proof needs the fields 'provider' and 'token'."));
        if (providers.FirstOrDefault(known => known.Name == name) is not { } provider)
            return (null, Problems.Bad($"The provider must be one of: {string.Join(", ", providers.Select(known => known.Name))}."));
        if (!provider.IsConfigured)
            return (null, Problems.Bad($"Sign-in with {name} is not configured on this gateway."));

        try
        {
            var verdict = await provider.VerifyAsync(token, proof, context.RequestAborted);
            return (verdict.Proof, verdict.Proof is null ? Problems.Of(refusedStatus, verdict.Refusal) : null);
        }
        catch (HttpRequestException problem)
        {
            Log.Unavailable(logger, name, problem.Message);
            return (null, Problems.ComeBack(context, $"The sign-in provider {name} is unavailable.", RetryAfterSeconds));
        }
    }

    private static partial class Log
    {
        [LoggerMessage(4160, LogLevel.Error, "A sign-in failed because the provider {Provider} gave no usable answer: {Problem}")]
        public static partial void Unavailable(ILogger logger, string provider, string problem);
    }
}
