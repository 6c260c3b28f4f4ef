using System.Net;
using System.Net.Http.Headers;
using System.Text;
using PlanetarySurvival.Client;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>Lets the host perform the gateway's requests.</summary>
internal sealed class HostHttp(EventQueue events) : HttpMessageHandler, ISelfTimedHandler
{
    private readonly HostQuestions<(int Status, int RetryAfter, byte[] Body)> _questions = new(events, EventKind.Http, Clients.Time);

    /// <inheritdoc cref="HostQuestions{TAnswer}.Take"/>
    public bool TakeEvent(uint number) => _questions.Take(number);

    public Status Answer(uint number, int status, int retryAfter, ReadOnlySpan<byte> body)
    {
        if (status is not (0 or (>= 100 and <= 599)))
            throw new ArgumentException($"status must be 100 to 599, or 0 if there was no response, but is {status}.");

        return _questions.Answer(number, body.Length > GatewayClient.ContentBytesMax
            ? (0, 0, Encoding.UTF8.GetBytes($"The response has more than {GatewayClient.ContentBytesMax} bytes."))
            : (status, retryAfter, body.ToArray()));
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var question = new HttpQuestion(
            request.Method.Method, request.RequestUri!.AbsoluteUri, request.Headers.Authorization?.ToString(),
            request.Content is null ? null : await request.Content.ReadAsStringAsync(cancellationToken));
        var (status, retryAfter, body) = await _questions.AskAsync(question, GatewayClient.RequestMax, cancellationToken);
        if (status == 0)
            throw new HttpRequestException(body is [] ? "The host got no response." : Encoding.UTF8.GetString(body));

        return new HttpResponseMessage((HttpStatusCode)status)
        {
            RequestMessage = request,
            Headers = { RetryAfter = retryAfter > 0 ? new RetryConditionHeaderValue(TimeSpan.FromSeconds(retryAfter)) : null },
            Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } },
        };
    }
}

internal sealed record HttpQuestion(string Method, string Url, string? Authorization, string? Body);
