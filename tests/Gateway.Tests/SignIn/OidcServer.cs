using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Web;
using Microsoft.IdentityModel.Tokens;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

/// <summary>npm's <c>oidc-provider</c>, with the clients "game" and "other-game". Each start has a new signing key.</summary>
internal sealed class OidcServer : IAsyncDisposable
{
    private const string Package = "oidc-provider@9.17.0";

    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, Package);
    private static readonly Lazy<Task> Installed = new(InstallAsync);

    private readonly int _port = FreePorts.Next();
    private ChildProcess? _process;

    public string Issuer => $"http://127.0.0.1:{_port}";

    /// <summary>For tokens that the provider would not issue.</summary>
    public RsaSecurityKey Key { get; private set; } = null!;

    public async Task StartAsync()
    {
        SystemPart.Require(SystemPart.Find("npm") is not null, "Node.js with npm");
        await Installed.Value;
        Key = new RsaSecurityKey(RSA.Create()) { KeyId = $"{Guid.NewGuid()}" };
        var process = _process = ChildProcess.Start(Folder, ["node", "provider.mjs", $"{_port}", Key.KeyId, Key.Rsa.ExportPkcs8PrivateKeyPem()]);
        await Wait.UntilAsync(() => process.HasExited || process.Output.Contains("Listening."), "the provider listens");
        Assert.False(process.HasExited, process.Output);
    }

    /// <summary>Goes through the authorization code flow with PKCE, and returns the ID token.</summary>
    public async Task<string> LogInAsync(string user, string client = "game")
    {
        using var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var verifier = RandomNumberGenerator.GetHexString(64);
        var challenge = Base64UrlEncoder.Encode(SHA256.HashData(Encoding.ASCII.GetBytes(verifier)));
        var common = $"client_id={client}&redirect_uri={Issuer}/done";
        using var done = await browser.GetAsync(
            $"{Issuer}/auth?{common}&response_type=code&scope=openid&login_hint={user}&nonce={Guid.NewGuid()}" +
            $"&code_challenge_method=S256&code_challenge={challenge}");
        var code = HttpUtility.ParseQueryString(done.RequestMessage!.RequestUri!.Query)["code"];
        var form = $"{common}&grant_type=authorization_code&code={code}&code_verifier={verifier}";
        using var tokens = await browser.PostAsync($"{Issuer}/token", new StringContent(form, Encoding.UTF8, "application/x-www-form-urlencoded"));
        Assert.True(tokens.IsSuccessStatusCode, $"{done.RequestMessage.RequestUri}: {await tokens.Content.ReadAsStringAsync()}\n{_process!.Output}");
        return (await tokens.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id_token").GetString()!;
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is null)
            return;

        await _process.KillAsync();
        await _process.DisposeAsync();
        _process = null;
    }

    private static async Task InstallAsync()
    {
        Directory.CreateDirectory(Folder);
        File.Copy(SourceRoot.Find("tests", "Gateway.Tests", "SignIn", "provider.mjs"), Path.Combine(Folder, "provider.mjs"), overwrite: true);
        if (!File.Exists(Path.Combine(Folder, "package-lock.json")))
            await ChildProcess.RunAsync(Folder, ["npm", "install", "--prefix", ".", "--no-audit", "--no-fund", "--ignore-scripts", Package]);
    }
}
