using PlanetarySurvival.Client;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>A client's login and its requests to the gateway. They run on the thread pool, and each ends in one event.</summary>
/// <param name="gateway">The gateway, which it takes over.</param>
/// <param name="events">Where the results go.</param>
/// <param name="endPlay">Called before a login replaces the previous one. It throws if the player is connected.</param>
internal sealed class NativeAccount(GatewayClient gateway, EventQueue events, Action endPlay) : IDisposable
{
    private const int OpenMax = 16;
    private const int LeaderboardRows = 100;

    private static readonly TimeSpan ProofMax = TimeSpan.FromMinutes(1);

    private readonly HostQuestions<IdentityProof?> _proofs = new(events, EventKind.ProofNeeded, Clients.Time);
    private readonly TimeProvider _time = Clients.Time;
    private uint _lastNumber;
    private uint? _loggingIn;
    private int _open;

    // Read by the handler of RefreshTokenChanged, on the thread pool.
    private volatile PlayerLogin? _login;

    /// <summary>Set once the host has taken the event of a successful login.</summary>
    public PlayerLogin? Login => _login;

    public Status Create(string name, string password, ref uint number) => Start(
        ref number, async () => await gateway.CreateAccountAsync(name, password) ? new() : new(Failure.NameTaken, "The name is taken."));

    public Status LogIn(string name, string password, ref uint number) => LogIn(new PlayerLogin(gateway, name, password), ref number);

    public Status Resume(string name, string token, ref uint number)
    {
        if (string.IsNullOrWhiteSpace(token))
            throw new ArgumentException("refresh_token is empty.");

        var login = PlayerLogin.FromRefreshToken(gateway, name, token);
        return StartLogin(ref number, async () =>
        {
            login.RefreshTokenChanged += StoreRetry;
            await login.LogInAsync();
            login.RefreshTokenChanged -= StoreRetry;
            return new() { Login = login };
        });

        // The request waits until the host has stored what repeats it. The token after it comes with the request's end.
        void StoreRetry(string? changed)
        {
            if (changed?.StartsWith(token.Trim(), StringComparison.Ordinal) is true)
                Store(login, changed);
        }
    }

    public Status SignIn(string? name, ref uint number) => StartLogin(ref number, async () =>
    {
        var login = await PlayerLogin.BeginAsync(
            gateway, ProveAsync, name is "" ? null : name, create: name is not null, _time, CancellationToken.None);
        return login is null ? new(Failure.NoSuchPlayer, "The identity has no account.") : new() { Login = login };
    });

    /// <inheritdoc cref="HostQuestions{TAnswer}.Take"/>
    public bool TakeEvent(uint number) => _proofs.Take(number);

    public Status AnswerProof(uint number, Pointer<Proof> proof) =>
        _proofs.Answer(number, proof.IsNull ? null : Read(proof.Value("proof")));

    public Status Link(in Proof proof, ref uint number)
    {
        var identity = Read(proof);
        var login = RequiredLogin();
        return Start(ref number, () => DoneAsync(login.LinkAsync(identity)));
    }

    public Status ChangePassword(string oldPassword, string newPassword, ref uint request)
    {
        var login = RequiredLogin();
        return Start(ref request, () => DoneAsync(login.ChangePasswordAsync(oldPassword, newPassword)));
    }

    public Status Request(RequestKind kind, Pointer<byte> argument, ref uint number)
    {
        var login = RequiredLogin();
        var text = argument.IsNull ? "" : argument.Text("text");
        return Start(ref number, kind switch
        {
            RequestKind.LogOut => () => DoneAsync(login.LogOutAsync()),
            RequestKind.Providers => () => ListAsync(login.GetLinkedProvidersAsync()),
            RequestKind.Friends => async () => new() { Rows = [.. (await login.GetFriendDetailsAsync()).Select(Row.Of)] },
            RequestKind.Blocked => () => ListAsync(login.GetBlockedAsync()),
            RequestKind.Leaderboard => async () => new() { Rows = [.. (await login.GetLeaderboardAsync(LeaderboardRows)).Select(Row.Of)] },
            RequestKind.ReturnToSpawn => () => ReturnAsync(login),
            _ when !Enum.IsDefined(kind) => throw new ArgumentException($"There is no request of the kind {kind}."),
            _ when string.IsNullOrWhiteSpace(text) => throw new ArgumentException($"The request {kind} needs a text."),
            RequestKind.SetPassword => () => DoneAsync(login.SetPasswordAsync(text)),
            RequestKind.Unlink => () => DoneAsync(login.UnlinkAsync(text)),
            RequestKind.AddFriend => () => FoundAsync(login.AddFriendAsync(text)),
            RequestKind.RemoveFriend => () => FoundAsync(login.RemoveFriendAsync(text)),
            RequestKind.Block => () => FoundAsync(login.BlockAsync(text)),
            _ => () => FoundAsync(login.UnblockAsync(text)),
        });
    }

    /// <summary>The host has taken a request's last event.</summary>
    public void Finish(uint number, PlayerLogin? login)
    {
        _open--;
        if (number != _loggingIn)
            return;

        _loggingIn = null;
        _login = login;
        if (login is null)
            return;

        login.RefreshTokenChanged += token =>
        {
            // The token of a replaced login must not overwrite the one that the host has stored since.
            if (_login == login)
                Store(login, token);
        };
    }

    public PlayerLogin RequiredLogin() =>
        _login ?? throw new WrongStateException("The player has not logged in: wait for the login's PS_EVENT_REQUEST_DONE.");

    public void Dispose() => gateway.Dispose();

    private Status LogIn(PlayerLogin login, ref uint number) => StartLogin(ref number, async () =>
    {
        await login.LogInAsync();
        return new() { Login = login };
    });

    private Status StartLogin(ref uint number, Func<Task<Ending>> request)
    {
        if (_loggingIn is { } earlier)
            throw new WrongStateException($"The login of request {earlier} is not done yet.");

        CheckRoom();
        endPlay();
        _login = null;
        Start(ref number, request);
        _loggingIn = number;
        return Status.Ok;
    }

    private Status Start(ref uint number, Func<Task<Ending>> request)
    {
        CheckRoom();
        _open++;
        var own = number = ++_lastNumber;
        _ = Task.Run(() => RunAsync(own, request));
        return Status.Ok;
    }

    private void CheckRoom()
    {
        if (_open == OpenMax)
            throw new WrongStateException($"{OpenMax} requests are open: wait for a PS_EVENT_REQUEST_DONE.");
    }

    private async Task RunAsync(uint number, Func<Task<Ending>> request)
    {
        Ending ending;
        try
        {
            ending = await request();
        }
        catch (GatewayException problem)
        {
            ending = new((Failure)(problem.Failure + 1), problem.Message);
        }
        catch (Exception problem)
        {
            ending = new(Failure.Internal, problem.ToString());
        }

        if (ending.Login is { } login)
            TellToken(login, login.RefreshToken);
        foreach (var row in ending.Rows)
            events.Add(new(new() { Kind = EventKind.RequestRow, Number = number, Value = row.Value, Player = row.Player }, Name: row.Name));
        var done = new ClientEvent { Kind = EventKind.RequestDone, Number = number, Failure = ending.Failure, Value = ending.Value };
        events.Add(new(done, ending.Text, Subject: ending.Login));
    }

    private void Store(PlayerLogin login, string? token)
    {
        TellToken(login, token);
        login.TokenStored = _proofs.CatchUpAsync();
    }

    private void TellToken(PlayerLogin login, string? token) => events.Add(new(new() { Kind = EventKind.RefreshToken }, token, login.Name));

    private async Task<IdentityProof> ProveAsync(CancellationToken cancellation) =>
        await _proofs.AskAsync(null, ProofMax, cancellation) ?? throw new InvalidOperationException("The host has none.");

    private static IdentityProof Read(in Proof proof)
    {
        var token = new Pointer<byte>(proof.Token).Text("token").Trim();
        return proof.Provider switch
        {
            Provider.OpenId => IdentityProof.OpenIdConnect(token),
            Provider.Steam => token.Length % 2 == 0 && token.All(char.IsAsciiHexDigit)
                ? IdentityProof.Steam(Convert.FromHexString(token))
                : throw new ArgumentException("A Steam ticket must be given as hexadecimal digits, two for each byte."),
            Provider.Meta => proof.App == 0 ? IdentityProof.Meta(proof.User, token) : IdentityProof.Meta(proof.User, token, proof.App),
            _ => throw new ArgumentException($"There is no provider {proof.Provider}."),
        };
    }

    private static async Task<Ending> DoneAsync(Task request)
    {
        await request;
        return new();
    }

    private static async Task<Ending> FoundAsync(Task<bool> request) =>
        await request ? new() : new(Failure.NoSuchPlayer, "There is no such player.");

    private static async Task<Ending> ListAsync(Task<IReadOnlyList<string>> request) =>
        new() { Rows = [.. (await request).Select(name => new Row(name))] };

    private static async Task<Ending> ReturnAsync(PlayerLogin login)
    {
        var (isAccepted, left) = await login.ReturnToSpawnAsync();
        var ending = isAccepted ? new Ending() : new(Failure.TooSoon, "The player has returned too recently.");
        return ending with { Value = (long)left.TotalSeconds };
    }

    private sealed record Ending(Failure Failure = Failure.None, string Text = "")
    {
        public long Value { get; init; }

        public IReadOnlyList<Row> Rows { get; init; } = [];

        public PlayerLogin? Login { get; init; }
    }

    private sealed record Row(string Name, long Value = 0, ulong Player = 0)
    {
        public static Row Of(RankedPlayer ranked) => new(ranked.Name, ranked.Experience);

        public static Row Of(Friend friend) =>
            new(friend.Name, friend.IsOnline switch { true => 1, false => 0, null => -1 }, friend.Id.Value);
    }
}
