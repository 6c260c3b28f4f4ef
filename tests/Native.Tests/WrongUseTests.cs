using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

/// <summary>Each mistake of a host gives a status and a message.</summary>
public sealed unsafe class WrongUseTests
{
    [Fact]
    public void A_null_in_place_of_any_required_pointer_is_refused()
    {
        using var scene = new Scene(Scene.Generated("Survival.manifest.json"));
        scene.Play();
        string[] optional = ["ps_sign_in wanted_name", "ps_answer_proof proof", "ps_request text"];
        var zeros = stackalloc byte[4096];

        foreach (var (function, parameters) in Library.Functions.Where(one => one.Key != "ps_get_hashes"))
        {
            foreach (var missing in parameters.Where(one => one.Contains('*') && !optional.Contains($"{function} {one.Split('*')[1]}")))
            {
                new Span<byte>(zeros, 4096).Clear();
                var address = (nint)zeros;
                var status = Library.Call(function, Array.ConvertAll(parameters, parameter => parameter == missing ? 0
                    : parameter == "ps_client client" ? (nint)scene.Client.Handle
                    : parameter.Contains('*') ? address
                    : 1));

                Assert.Equal((function, missing, Status.InvalidArgument), (function, missing, status));
                Assert.EndsWith(" is NULL.", Library.LastError);
            }
        }
    }

    [Fact]
    public void Random_values_cause_no_internal_error_and_leave_the_player_playing()
    {
        using var scene = new Scene(Scene.Generated("Cookbook.manifest.json"));
        scene.Play();
        scene.SendComponents([]);
        string[] functions =
        [
            "ps_update", "ps_track", "ps_track_in_play_area", "ps_act", "ps_perform", "ps_raycast", "ps_say", "ps_recentre", "ps_get_text",
            "ps_get_items", "ps_get_component", "ps_get_mesh", "ps_get_bodies", "ps_answer_http", "ps_report",
        ];
        float[] reals = [0, 1, -1, 2, 1e-30f, 1e6f, 1e19f, 3e38f, -3e38f, float.NaN, float.PositiveInfinity];
        var random = new Random(72);
        var memory = stackalloc int[1024];
        var address = (nint)memory;

        for (var i = 0; i < 5_000; i++)
        {
            for (var word = 0; word < 40; word++)
                memory[word] = random.Next(3) == 0 ? random.Next(16) : BitConverter.SingleToInt32Bits(reals[random.Next(i % 11 + 1)]);
            var function = functions[random.Next(functions.Length)];
            var status = Library.Call(function, Array.ConvertAll(Library.Functions[function], parameter =>
                parameter == "ps_client client" ? (nint)scene.Client.Handle
                : parameter.Contains('*') ? address
                : parameter.StartsWith("uint32_t", StringComparison.Ordinal) ? random.Next(16)
                : random.Next(-2, 16)));

            Assert.True(status != Status.InternalError, $"Call {i}, {function}: {Library.LastError}");
            scene.Run(i % 20 == 0 ? 1 : 0);
            var player = scene.Client.Player;
            Assert.True(float.IsFinite(player.PlayArea.Position.X + player.Avatar.Poses.Head.Position.X), $"Call {i}, {function}");
        }

        Assert.Equal(State.Playing, scene.Client.Player.State);
    }

    [Fact]
    public void A_handle_that_is_closed_or_made_up_is_stale_and_is_not_reused()
    {
        using var scene = new Scene();
        using var other = new PlanetaryClient(scene.Gateway.Address.ToString(), null);
        Assert.Equal(Status.Ok, Library.Call("ps_close_all"));
        using var later = new PlanetaryClient(scene.Gateway.Address.ToString(), null);

        foreach (var handle in (ulong[])[scene.Client.Handle, other.Handle, 0, ulong.MaxValue])
        {
            foreach (var function in Library.Functions.Where(one => one.Value[0] == "ps_client client"))
                Assert.Equal((function.Key, Status.StaleHandle), (function.Key, Library.Call(function.Key, (nint)handle)));
            Assert.Equal($"The client {handle} is closed, or was never opened.", Library.LastError);
        }

        Assert.Equal(State.Idle, later.Player.State);
    }

    [Fact]
    public void A_short_buffer_is_left_alone_and_the_count_says_what_is_needed()
    {
        using var scene = new Scene();
        var text = stackalloc byte[] { 7, 7, 7, 7, 7, 7, 7 };

        Assert.Equal(Status.ShortBuffer, Imports.ps_get_text(scene.Client.Handle, TextKind.Item, 0, null, 0, out _));
        Assert.Equal(Status.ShortBuffer, Imports.ps_get_text(scene.Client.Handle, TextKind.Item, 0, text, 5, out var count));
        Assert.Equal((6u, 7, "The buffer has a capacity of 5, but 6 is needed."), (count, text[0], Library.LastError));
        Assert.Equal(Status.Ok, Imports.ps_get_text(scene.Client.Handle, TextKind.Item, 0, text, 6, out _));
        Assert.Equal("stone\0\a"u8, new ReadOnlySpan<byte>(text, 7));
        Assert.Null(scene.Client.GetText(TextKind.Item, 65_536));
    }

    [Fact]
    public void Wrong_values_and_calls_at_the_wrong_time_name_their_cause()
    {
        using var scene = new Scene(Scene.Generated("Cookbook.manifest.json"));
        var client = scene.Client;
        AssertRefused(Status.WrongState, "has not logged in", client.Connect);
        AssertRefused(Status.WrongState, "has not connected", () => client.Say("hello"));
        scene.Play();

        Assert.Equal(Status.InvalidArgument, Imports.ps_say(client.Handle, [0xC3, 0x28, 0]));
        Assert.Equal("text is not valid UTF-8.", Library.LastError);
        AssertRefused(Status.WrongState, "is Playing: connect once", client.Connect);
        AssertRefused(Status.WrongState, "leave before another login", () => client.LogIn("bea", Scene.Password));
        AssertRefused(Status.StaleHandle, "mesh 9 is removed", () => client.GetMesh(9, [], []));
        (string Cause, Action Call)[] cases =
        [
            ("has 201 bytes", () => client.Say(new string('a', 201))),
            ("the limit is 16384", () => client.Say(new string('a', 1_000_000))),
            ("zero character", () => client.Say("a\0b")),
            ("look must be finite", () => client.Update(new Controls { Look = new Vec3(float.NaN, 0, 0) })),
            ("buttons 16", () => client.Update(new Controls { Buttons = (ButtonKind)16 })),
            ("head must have a finite rotation", () => client.Track(new Poses { Head = { Rotation = new Quat(0, 0, 0, float.NaN) } })),
            ("0.5 to 2 m", () => client.Act(new BuiltInAction { Kind = ActKind.Dig })),
            ("2,100 km", () => client.Act(new BuiltInAction { Kind = ActKind.Dig, Radius = 1, Place = new Vec3(1e30f, 0, 0) })),
            ("no material", () => client.Act(new BuiltInAction { Kind = ActKind.Fill, Radius = 1, Number = 16 })),
            ("no item 40", () => client.Act(new BuiltInAction { Kind = ActKind.Drop, Number = 40, Units = 1 })),
            ("no recipe -1", () => client.Act(new BuiltInAction { Kind = ActKind.Craft, Number = -1, Units = 1 })),
            ("64 to 16320 units", () => client.Act(new BuiltInAction { Kind = ActKind.Trade, Units = 5 })),
            ("no hand 2", () => client.Act(new BuiltInAction { Kind = ActKind.Take, Hand = (Hand)2 })),
            ("kind 15", () => client.Act(new BuiltInAction { Kind = ActKind.Game })),
            ("finite numbers", () => client.Perform(new CookbookGame.Shoot { AimX = float.NaN })),
            ("one line", () => client.Perform(new CookbookGame.Write { Text = new ShortText("a\nb") })),
            ("Shoot has 12 bytes in the manifest", () => client.Perform(new SurvivalGame.UseDoor())),
            ("needs a direction", () => client.Raycast(default, out _)),
            ("needs a text", () => client.Request(RequestKind.Block, " ")),
            ("hexadecimal", () => client.Link(Provider.Steam, "xyz")),
        ];

        foreach (var (cause, call) in cases)
            AssertRefused(Status.InvalidArgument, cause, call);
        scene.Run(10);
        Assert.Equal(State.Playing, client.Player.State);
    }

    [Theory]
    [InlineData("localhost:8080", null, 60, "gateway must be an address such as")]
    [InlineData("http://203.0.113.7", null, 60, "PS_OPTION_PLAIN_HTTP")]
    [InlineData("http://127.0.0.1:1", null, 5, "25 to 200 m")]
    [InlineData("http://127.0.0.1:1", "", 60, "ops game export")]
    [InlineData("http://127.0.0.1:1", "game/Survival.manifest.json", 60, "must be the text of the file")]
    [InlineData("http://127.0.0.1:1", """{ "items": [] }""", 60, "It has no 'format'")]
    [InlineData("http://127.0.0.1:1", """{ "format": 2 }""", 60, "format 2, but this library reads 1")]
    [InlineData("http://127.0.0.1:1", """{ "format": 1, "game": "Pasture" }""", 60, "missing required properties")]
    public void Wrong_options_name_their_cause(string gateway, string? manifest, int detailMetres, string cause)
    {
        Library.Load();

        AssertRefused(Status.InvalidArgument, cause, () => new PlanetaryClient(gateway, manifest, detailMetres: detailMetres).Dispose());
    }

    [Fact]
    public void A_host_that_takes_no_events_cannot_pile_up_requests_or_results()
    {
        using var scene = new Scene();
        scene.Play();

        for (var i = 0; i < 16; i++)
            scene.Client.Request(RequestKind.Friends);
        AssertRefused(Status.WrongState, "16 requests are open", () => scene.Client.Request(RequestKind.Friends));
        AssertRefused(Status.WrongState, "events are unread", () =>
        {
            for (var i = 0; i < 20_000; i++)
                scene.Client.Act(new BuiltInAction { Kind = ActKind.Take });
        });
        AssertRefused(Status.WrongState, "events are unread", () =>
        {
            for (var i = 0; i < 20_000; i++)
            {
                scene.Server.SendRaw(Line(i));
                scene.TickServer();
                scene.Client.Update(default);
            }
        });

        static byte[] Line(int number)
        {
            var message = new byte[ChatLine.SizeMax];
            return message[..new ChatLine(default, "", $"{number}").Write(message)];
        }
    }

    [Fact]
    public void Threads_that_call_while_another_closes_get_a_result_or_a_stale_handle()
    {
        using var scene = new Scene(options: Option.None);
        scene.Play();
        var handle = scene.Client.Handle;
        var calls = 0;

        Parallel.For(0, 4, _ =>
        {
            var status = Status.Ok;
            while (status == Status.Ok)
                status = Interlocked.Increment(ref calls) == 2000 ? Imports.ps_close(handle) : Imports.ps_update(handle, default);
            Assert.Equal(Status.StaleHandle, status);
        });
    }

    private static void AssertRefused(Status status, string cause, Action call)
    {
        var refusal = Assert.Throws<PlanetaryException>(call);
        Assert.Contains(cause, refusal.Message);
        Assert.Equal(status, refusal.Status);
    }
}
