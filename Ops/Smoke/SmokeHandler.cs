using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace PlanetarySurvival.Ops.Smoke;

/// <summary>Handles the SDK's requests. It keeps the access token, which the SDK does not expose, and can point tickets to another relay host.</summary>
internal sealed class SmokeHandler(string? relayHost) : DelegatingHandler(new SocketsHttpHandler())
{
    /// <summary>The credentials of the newest request that had any.</summary>
    public AuthenticationHeaderValue? Authorization { get; private set; }

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Authorization = request.Headers.Authorization ?? Authorization;
        var answer = await base.SendAsync(request, cancellationToken);
        if (relayHost is null || !answer.IsSuccessStatusCode || !request.RequestUri!.AbsolutePath.EndsWith("/v1/tickets", StringComparison.Ordinal))
            return answer;

        using var original = answer.Content;
        var ticket = JsonNode.Parse(await original.ReadAsStringAsync(cancellationToken))!;
        ticket["relay"]?["host"] = relayHost;
        answer.Content = new StringContent(ticket.ToJsonString(), new MediaTypeHeaderValue("application/json"));
        return answer;
    }
}
