namespace PlanetarySurvival.Client.Tests.Gateway;

/// <summary>No client here sends a request.</summary>
public sealed class PlainHttpTests
{
    [Theory]
    [InlineData("http://203.0.113.7")]
    [InlineData("HTTP://Play.Example.org.:8080/api")]
    [InlineData("http://172.32.0.1")]
    [InlineData("http://3405803783")]
    [InlineData("http://[2001:db8::1]")]
    [InlineData("http://[::ffff:203.0.113.7]")]
    [InlineData("http://localhost.example.org")]
    public void Plain_HTTP_to_a_public_address_must_be_asked_for(string address)
    {
        var refusal = Assert.Throws<ArgumentException>(() => new GatewayClient(new Uri(address)));
        using var asked = GatewayClient.CreateWithPlainHttp(new Uri(address));

        Assert.Contains(nameof(GatewayClient.CreateWithPlainHttp), refusal.Message, StringComparison.Ordinal);
        Assert.Equal(new Uri(address), asked.Address);
    }

    [Theory]
    [InlineData("https://play.example.org")]
    [InlineData("http://localhost:8080")]
    [InlineData("http://[::1]:8080")]
    [InlineData("http://192.168.1.20:8080")]
    [InlineData("http://[::ffff:10.0.0.2]")]
    [InlineData("http://[fe80::1%252]")]
    [InlineData("http://Workstation.local.")]
    [InlineData("http://gateway-service:8080")]
    [InlineData("http://gateway-service.planetary-survival.svc.cluster.local")]
    public void Https_and_private_addresses_need_nothing(string address)
    {
        using var client = new GatewayClient(new Uri(address));

        Assert.Equal(new Uri(address), client.Address);
    }
}
