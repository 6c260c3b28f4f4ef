namespace PlanetarySurvival.Client;

// Changes of the account's credentials. They end the player's other logins, and must not end this one even if the response is lost.
public sealed partial class PlayerLogin
{
    /// <summary>Confirms with <paramref name="password"/>, or if that is null with what this login has.</summary>
    private async Task ChangeCredentialsAsync(
        HttpMethod method, string part, string? password, string? newPassword, CancellationToken cancellation)
    {
        var previous = await BeginLoginToKeepAsync(password, cancellation).ConfigureAwait(false);
        var change = await ConfirmAsync(password ?? _password, cancellation).ConfigureAwait(false) with { New = newPassword };
        _proposedPassword = newPassword;
        try
        {
            await AskAsync(
                session => gateway.ChangeAccountAsync(session, method, part, change with { Keep = session.Refresh }, cancellation),
                cancellation).ConfigureAwait(false);
        }
        catch (GatewayException exception)
            when (exception.Failure is GatewayFailure.Refused or GatewayFailure.Unauthorized && previous is not null)
        {
            await ReturnToAsync(previous).ConfigureAwait(false);
            throw;
        }

        await ReplaceSessionAsync(() =>
        {
            _password = _prove is null ? newPassword ?? _password : null;
            _proposedPassword = null;
            return Task.FromResult(_session);
        }, CancellationToken.None).ConfigureAwait(false);
    }

    // The present login must end like the others, because its token may be the reason for the change. Returns its session.
    private async Task<GatewaySession?> BeginLoginToKeepAsync(string? password, CancellationToken cancellation)
    {
        if (password is null && _password is null && _prove is null)
            throw CannotConfirm();

        GatewaySession? previous = null;
        await ReplaceSessionAsync(async () =>
        {
            previous = _session;
            if (password is null)
                return await AuthenticateAsync(cancellation).ConfigureAwait(false);

            var session = await gateway.LogInAsync(Name, password, cancellation).ConfigureAwait(false);

            // A login with a provider stays one, so a later change of the password on another device does not end it.
            _password = _prove is null ? password : null;
            return session;
        }, cancellation).ConfigureAwait(false);
        await TokenStored.WaitAsync(cancellation).ConfigureAwait(false);
        return previous;
    }

    // After a refusal, the token that the game had before the call is the valid one. The new login would use up one of the player's ten.
    private async Task ReturnToAsync(GatewaySession previous)
    {
        string? unused = null;
        await ReplaceSessionAsync(() =>
        {
            unused = _session?.Refresh;
            _proposedPassword = null;
            return Task.FromResult<GatewaySession?>(previous);
        }, CancellationToken.None).ConfigureAwait(false);
        await TokenStored.ConfigureAwait(false);
        if (unused is not null)
            await gateway.LogOutAsync(unused, CancellationToken.None).ConfigureAwait(false);
    }

    private async Task<AccountChange> ConfirmAsync(string? password, CancellationToken cancellation) =>
        password is not null ? new AccountChange(password)
        : _prove is not null ? new AccountChange(null, await ProveAsync(gateway, _prove, cancellation).ConfigureAwait(false))
        : throw CannotConfirm();

    private static GatewayException CannotConfirm() =>
        Denied("A login from a refresh token cannot change the account. Log in with the password or a provider.");
}
