using System.Text;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

/// <summary>Logins of a host whose loop stops, as it does when the headset is taken off.</summary>
public sealed class SuspendedHostTests : IDisposable
{
    private readonly Scene _scene = new(options: Option.HostHttp | Option.NoTerrain);
    private readonly FakeTimeProvider _clock = (FakeTimeProvider)Clients.Time;
    private readonly Queue<(uint Number, string Path, string Body)> _requests = [];

    public SuspendedHostTests() => _scene.OnEvent = next =>
    {
        if (next.Kind == EventKind.Http)
            _requests.Enqueue((next.Number, new Uri(next.Http.Url.ToString()).AbsolutePath, next.Http.Body.ToString()));
    };

    private string Stored => _scene.Events.Last(one => one.Event.Kind == EventKind.RefreshToken).Text;

    public void Dispose() => _scene.Dispose();

    [Fact]
    public void A_proof_and_a_response_count_after_a_pause_of_any_length()
    {
        var signIn = _scene.Client.SignIn("ada");
        _scene.RunUntil(() => _scene.Events.Count > 0);

        Sleep();
        Assert.True(_scene.Client.AnswerProof(_scene.Events[0].Event.Number, Provider.Meta, "nonce", user: 7));
        var request = NextRequest("/v1/sessions/identity");
        Sleep();
        Answer(request, Session("first"));

        Assert.Equal((Failure.None, "first"), (_scene.Finish(signIn).Event.Failure, Stored));
    }

    [Theory]
    [InlineData(false, 15, "did not respond within 15 s")]
    [InlineData(true, 60, "did not answer within 60 s")]
    public void A_host_that_runs_and_never_answers_ends_the_request(bool isProof, int seconds, string expected)
    {
        var request = isProof ? _scene.Client.SignIn("ada") : _scene.Client.ResumeLogin("ada", "stored");
        var frames = 0;

        _scene.RunUntil(() =>
        {
            frames++;
            _clock.Advance(TimeSpan.FromMinutes(2));
            return _scene.Events.Exists(one => one.Event.Kind == EventKind.RequestDone);
        });

        Assert.InRange(frames, seconds, int.MaxValue);
        Assert.Contains(expected, _scene.Finish(request).Text);
    }

    [Fact]
    public async Task A_token_is_not_used_before_the_host_has_read_it()
    {
        var resume = _scene.Client.ResumeLogin("ada", "stored");
        Answer(NextRequest("/v1/sessions/refresh"), Session("first"));
        _scene.Finish(resume);
        Client.PlayerLogin login = null!;
        Clients.Call(_scene.Client.Handle, 0, (client, _) =>
        {
            login = client.Account.RequiredLogin();
            return Status.Ok;
        });

        var renewal = login.LogInAsync();
        Answer(NextRequest("/v1/sessions/refresh"), Session("second"));
        await renewal;
        Assert.False(login.TokenStored.IsCompleted);

        renewal = login.LogInAsync();
        var request = NextRequest("/v1/sessions/refresh");
        Assert.StartsWith("second.", Stored, StringComparison.Ordinal);
        Answer(request, Session("third"));
        await renewal;
    }

    [Fact]
    public void The_host_stores_what_repeats_a_renewal_before_that_is_sent()
    {
        var resume = _scene.Client.ResumeLogin("ada", "stored");
        var lost = NextRequest("/v1/sessions/refresh");
        var kept = Stored;
        Answer(lost, "", status: 503);
        _scene.Finish(resume);

        _scene.Client.ResumeLogin("ada", kept);

        Assert.Equal($$"""{"refresh":"stored","retry":"{{kept["stored.".Length..]}}"}""", lost.Body);
        Assert.Equal(lost.Body, NextRequest("/v1/sessions/refresh").Body);
    }

    [Fact]
    public void A_resumed_login_changes_its_password_and_has_stored_the_token_that_the_gateway_keeps()
    {
        var resume = _scene.Client.ResumeLogin("ada", "stored");
        Answer(NextRequest("/v1/sessions/refresh"), Session("resumed"));
        _scene.Finish(resume);

        var change = _scene.Client.ChangePassword("old", "new");
        Answer(NextRequest("/v1/sessions"), Session("kept"));
        var put = NextRequest("/v1/account/password");
        Assert.Equal("kept", Stored);
        Sleep();
        Answer(put, "", status: 204);

        Assert.Equal("""{"password":"old","new":"new","keep":"kept"}""", put.Body);
        Assert.Equal((Failure.None, "kept"), (_scene.Finish(change).Event.Failure, Stored));
        Assert.Empty(_requests);
    }

    private static string Session(string refresh) =>
        $$"""{"token":"t","expires":"2999-01-01T00:00:00Z","refresh":"{{refresh}}","name":"ada"}""";

    /// <summary>A day passes, and then the host runs one frame before its answer is ready.</summary>
    private void Sleep()
    {
        for (var hour = 0; hour < 24; hour++)
            _clock.Advance(TimeSpan.FromHours(1));
        _scene.Run(1);
    }

    private (uint Number, string Path, string Body) NextRequest(string path)
    {
        _scene.RunUntil(() => _requests.Count > 0);
        Assert.Equal(path, _requests.Peek().Path);
        return _requests.Dequeue();
    }

    private void Answer((uint Number, string, string) request, string body, int status = 200) =>
        Assert.True(_scene.Client.AnswerHttp(request.Number, status, 0, Encoding.UTF8.GetBytes(body)));
}
