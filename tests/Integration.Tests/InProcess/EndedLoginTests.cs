using PlanetarySurvival.Client;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.InProcess;

[Trait("Tier", "2")]
public sealed class EndedLoginTests
{
    [Fact]
    public async Task A_new_password_puts_a_thief_out_of_the_world()
    {
        await using var mesh = await InProcessMesh.StartAsync(servers: 1);
        const string name = "ended-login", password = "correct horse battery";
        using var gateway = new GatewayClient(mesh.Gateway.BaseAddress!);
        await gateway.CreateAccountAsync(name, password);
        var owner = new PlayerLogin(gateway, name, password);
        await owner.LogInAsync();
        using var thief = new GameClient(PlayerLogin.FromRefreshToken(gateway, name, owner.RefreshToken!));
        thief.Connect();
        await UntilAsync(ClientState.Playing);

        // The thief polls meanwhile. A silent client would time out instead.
        await Task.WhenAll(owner.ChangePasswordAsync(password, "another password"), UntilAsync(ClientState.Failed));

        Assert.Equal(ProblemReason.WrongPassword, thief.Problem.Reason);

        Task UntilAsync(ClientState state) => Wait.UntilAsync(
            () =>
            {
                thief.Poll();
                return thief.State == state;
            },
            $"the client is {state}");
    }
}
