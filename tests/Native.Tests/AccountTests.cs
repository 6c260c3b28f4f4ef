using System.Text;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

public sealed class AccountTests
{
    private const string Session = """{"token":"token-1","expires":"2999-01-01T00:00:00Z","refresh":"r","name":"Ada-7"}""";

    [Fact]
    public void A_stored_token_continues_a_login_and_failures_have_a_code_and_a_text()
    {
        using var scene = new Scene();
        scene.LogIn();
        var (_, name, token) = scene.Await(EventKind.RefreshToken);

        Assert.Equal(Failure.NameTaken, scene.Finish(scene.Client.CreateAccount("ada", "another one")).Event.Failure);
        var (wrong, _, text) = scene.Finish(scene.Client.LogIn("ada", "another one"));
        Assert.Equal(Failure.Unauthorized, wrong.Failure);
        Assert.Contains("The name or the password is wrong.", text);
        Assert.Throws<PlanetaryException>(scene.Client.Connect);

        Assert.Equal(Failure.None, scene.Finish(scene.Client.ResumeLogin(name, token + "\r\n")).Event.Failure);
        Assert.Equal(("ada", 1), (scene.Client.GetText(TextKind.OwnName), scene.Gateway.Passwords));
        scene.Finish(scene.Client.Request(RequestKind.LogOut));
        Assert.Equal("", scene.Events.Last(one => one.Event.Kind == EventKind.RefreshToken).Text);
    }

    [Fact]
    public void Lists_come_as_rows_before_the_end_of_their_request()
    {
        using var scene = new Scene();
        scene.Gateway.Answers["GET /v1/leaderboard"] =
            (200, """{"players":[{"name":"bea","experience":9},{"name":"ada","experience":2}]}""");
        scene.Gateway.Answers["POST /v1/return-to-spawn"] = (409, """{"secondsLeft":42}""");
        scene.LogIn();

        scene.Finish(scene.Client.Request(RequestKind.Leaderboard));
        var early = scene.Finish(scene.Client.Request(RequestKind.ReturnToSpawn)).Event;

        Assert.Equal([("bea", 9), ("ada", 2)],
            scene.Events.Where(one => one.Event.Kind == EventKind.RequestRow).Select(row => (row.Name, row.Event.Value)));
        Assert.Equal((Failure.TooSoon, 42), (early.Failure, early.Value));
        Assert.Equal(Failure.NoSuchPlayer, scene.Finish(scene.Client.Request(RequestKind.Block, "nobody")).Event.Failure);
    }

    [Fact]
    public void The_host_gives_the_proof_and_performs_the_requests_and_its_Retry_After_paces_the_queue()
    {
        using var scene = new Scene(options: Option.HostHttp | Option.NoTerrain);
        var calls = new List<string>();
        scene.OnEvent = next =>
        {
            if (next.Kind == EventKind.ProofNeeded)
                Assert.True(scene.Client.AnswerProof(next.Number, Provider.Meta, "nonce", user: 7));
            if (next.Kind != EventKind.Http)
                return;

            calls.Add($"{next.Http.Method} {new Uri(next.Http.Url.ToString()).AbsolutePath} {next.Http.Authorization} {next.Http.Body}");
            var (status, body) = calls.Count == 1 ? (200, Session) : (503, """{"queuePosition":4,"queuePass":"p"}""");
            Assert.True(scene.Client.AnswerHttp(next.Number, status, retryAfterSeconds: 20, Encoding.UTF8.GetBytes(body)));
            Assert.False(scene.Client.AnswerHttp(next.Number, status, 0, []));
        };

        scene.Finish(scene.Client.SignIn("Ada"));
        scene.Client.Connect();
        scene.RunUntil(() => scene.Client.Player.QueuePosition == 4);
        scene.Run(10 * 90);

        Assert.Equal(("Ada-7", Reason.Queued), (scene.Client.GetText(TextKind.OwnName), scene.Client.Player.Reason));
        Assert.Equal(
            [
                """POST /v1/sessions/identity  {"proof":{"provider":"meta","token":"nonce","user":"7"},"name":"Ada","create":true}""",
                "POST /v1/tickets Bearer token-1 {}",
            ],
            calls);
    }

    [Fact]
    public void A_host_without_a_network_or_a_proof_ends_the_request_with_its_reason()
    {
        using var scene = new Scene(options: Option.HostHttp);
        scene.OnEvent = next => _ = next.Kind switch
        {
            EventKind.Http => scene.Client.AnswerHttp(next.Number, 0, 0, "Flight mode is on"u8),
            EventKind.ProofNeeded => scene.Client.AnswerProof(next.Number, Provider.Steam, null),
            _ => false,
        };

        var offline = scene.Finish(scene.Client.LogIn("ada", Scene.Password));
        var unproven = scene.Finish(scene.Client.SignIn(null));

        Assert.Equal((Failure.Unreachable, Failure.Unavailable), (offline.Event.Failure, unproven.Event.Failure));
        Assert.EndsWith("cannot be reached: Flight mode is on.", offline.Text);
        Assert.StartsWith("The platform gave no proof of identity", unproven.Text);
    }

    [Fact]
    public void A_manifest_of_another_game_is_refused_before_a_ticket_takes_the_player_over()
    {
        using var scene = new Scene(Scene.Generated("Survival.manifest.json"));
        scene.Gateway.Answers["GET /v1/game"] = (200, """{"game":"Pasture"}""");
        scene.LogIn();

        scene.Client.Connect();
        scene.RunUntil(() => scene.Client.Player.State == State.Failed);

        var (failed, _, text) = scene.Events[^1];
        Assert.Equal((State.Failed, Reason.OtherGame, 0), (failed.State, failed.Reason, scene.Gateway.Tickets));
        Assert.Equal("The world runs the game Pasture, but this client was built for Survival.", text);
    }
}
