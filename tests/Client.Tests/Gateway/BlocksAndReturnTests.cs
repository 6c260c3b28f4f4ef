using PlanetarySurvival.Client.Tests.Stages;

namespace PlanetarySurvival.Client.Tests.Gateway;

public sealed class BlocksAndReturnTests : IDisposable
{
    private readonly Stage _stage = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _stage.Dispose();

    [Fact]
    public async Task Players_are_blocked_listed_and_unblocked()
    {
        await _stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        _stage.Gateway.Answers["PUT /v1/blocks/bob"] = (204, "");
        _stage.Gateway.Answers["GET /v1/blocks"] = (200, """{"blocks":["bob"]}""");
        _stage.Gateway.Answers["DELETE /v1/blocks/bob"] = (204, "");

        Assert.True(await _stage.Login.BlockAsync("bob", Cancellation));
        Assert.False(await _stage.Login.BlockAsync("nobody", Cancellation));
        Assert.Equal(["bob"], await _stage.Login.GetBlockedAsync(Cancellation));
        Assert.True(await _stage.Login.UnblockAsync("bob", Cancellation));
    }

    [Theory]
    [InlineData(202, 10, true)]
    [InlineData(409, 540, false)]
    public async Task A_return_reports_its_delay_or_its_cool_down(int status, int seconds, bool isAccepted)
    {
        await _stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        _stage.Gateway.Answers["POST /v1/return-to-spawn"] = (status, $$"""{"secondsLeft":{{seconds}}}""");

        Assert.Equal(new SpawnReturn(isAccepted, TimeSpan.FromSeconds(seconds)), await _stage.Login.ReturnToSpawnAsync(Cancellation));
    }

    [Fact]
    public async Task A_gateway_without_the_route_refuses_the_return()
    {
        await _stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);

        Assert.Equal(GatewayFailure.Refused, (await Assert.ThrowsAsync<GatewayException>(() => _stage.Login.ReturnToSpawnAsync(Cancellation))).Failure);
    }
}
