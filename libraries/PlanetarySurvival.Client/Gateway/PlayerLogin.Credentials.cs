namespace PlanetarySurvival.Client;

// Changes of the account's credentials. They end the player's other logins, and must not end this one even if the response is lost.
public sealed partial class PlayerLogin
{
    /// <summary>Confirms with <paramref name="password"/>, or if that is null with what this login has.</summary>
    private async Task ChangeCredentialsAsync(
        HttpMethod method, string part, string? password, string? newPassword, CancellationToken cancellation)
    {
        await BeginLoginToKeepAsync(password, cancellation).ConfigureAwait(false);
        var change = await ConfirmAsync(password ?? _password, cancellation).ConfigureAwait(false) with { New = newPassword };
        _proposedPassword = newPassword;
        await AskAsync(
            session => gateway.ChangeAccountAsync(session, method, part, change with { Keep = session.Refresh }, cancellation),
            cancellation).ConfigureAwait(false);
        await ReplaceSessionAsync(async () =>
        {
            _password = _prove is null ? newPassword ?? _password : null;
            _proposedPassword = null;
            try
            {
                // A gateway of release 1.2 keeps no login, and then this begins another.
                return await RenewAsync(cancellation).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Transient)
            {
                // The change is made, so this call has succeeded. A later request renews.
                return _session;
            }
        }, CancellationToken.None).ConfigureAwait(false);
    }

    // The present login must end like the others, because its token may be the reason for the change.
    private async Task BeginLoginToKeepAsync(string? password, CancellationToken cancellation)
    {
        if (password is null && _password is null && _prove is null)
            throw CannotConfirm();

        var previous = RefreshToken;
        await ReplaceSessionAsync(async () =>
        {
            if (password is null)
                return await AuthenticateAsync(cancellation).ConfigureAwait(false);

            var session = await gateway.LogInAsync(Name, password, cancellation).ConfigureAwait(false);

            // A login with a provider stays one, so a later change of the password on another device does not end it.
            _password = _prove is null ? password : null;
            return session;
        }, cancellation).ConfigureAwait(false);
        await TokenStored.WaitAsync(cancellation).ConfigureAwait(false);
        if (previous is not null)
            await gateway.LogOutAsync(previous, cancellation).ConfigureAwait(false);
    }

    private async Task<AccountChange> ConfirmAsync(string? password, CancellationToken cancellation) =>
        password is not null ? new AccountChange(password)
        : _prove is not null ? new AccountChange(null, await ProveAsync(_prove, cancellation).ConfigureAwait(false))
        : throw CannotConfirm();

    private static GatewayException CannotConfirm() =>
        Denied("A login from a refresh token cannot change the account. Log in with the password or a provider.");
}
