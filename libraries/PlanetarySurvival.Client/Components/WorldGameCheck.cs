namespace PlanetarySurvival.Client.Components;

/// <summary>Asks the gateway which game the world runs, when the servers do not answer this client's hello. It is polled.</summary>
internal sealed class WorldGameCheck(IGatewayRequests gateway, KnownComponents components)
{
    /// <summary>A server that runs the game answers the hello within a round trip.</summary>
    private static readonly TimeSpan AnswerMax = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(30);

    private Task<string?>? _request;
    private TimeSpan? _dueAt;

    /// <summary>Set if the world runs another game than the client.</summary>
    public ClientProblem Warning { get; private set; } = ClientProblem.None;

    /// <summary>Called while the client plays. It gets one answer for each login.</summary>
    public void Poll(TimeSpan now)
    {
        if (components is not { Game: { } game, IsActive: false })
            return;

        _dueAt ??= now + AnswerMax;
        if (_request is null && now >= _dueAt)
            _request = gateway.GetGameNameAsync();
        if (_request is not { IsCompleted: true } answer)
            return;

        _request = null;
        _dueAt = answer.Exception?.InnerException is GatewayException { Transient: true } ? now + PauseAfterFailure : TimeSpan.MaxValue;
        if (answer is { IsCompletedSuccessfully: true, Result: { } other } && other != game.Name)
            Warning = new ClientProblem(ProblemReason.OtherGame, GameMatch.DescribeOther(other, game.Name));
    }

    /// <summary>The next login may be to another world.</summary>
    public void Restart()
    {
        _request = null;
        _dueAt = null;
        Warning = ClientProblem.None;
    }
}
