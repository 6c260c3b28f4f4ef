using System.Runtime.InteropServices;
using System.Text;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Native.Hashes;
using static PlanetarySurvival.Native.Clients;

namespace PlanetarySurvival.Native;

/// <summary>The functions of planetary.h, which documents them.</summary>
internal static class Exports
{
    [UnmanagedCallersOnly(EntryPoint = "ps_last_error")]
    public static nint GetLastError() => LastError.Address;

    [UnmanagedCallersOnly(EntryPoint = "ps_get_hashes")]
    public static Status GetHashes(Pointer<byte> text, uint capacity, Pointer<uint> count) =>
        Call(new Output<byte>(text, capacity, count), static output => output.Write(HashLines()));

    [UnmanagedCallersOnly(EntryPoint = "ps_open")]
    public static Status Open(Pointer<Options> options, Pointer<ulong> client) =>
        Call((options, client), static a =>
        {
            a.client.Value("client") = Clients.Open(a.options.Value("options"));
            return Status.Ok;
        });

    [UnmanagedCallersOnly(EntryPoint = "ps_close")]
    public static Status Close(ulong client) => Clients.Close(client);

    [UnmanagedCallersOnly(EntryPoint = "ps_close_all")]
    public static Status CloseAll() => Clients.CloseAll();

    [UnmanagedCallersOnly(EntryPoint = "ps_create_account")]
    public static Status CreateAccount(ulong client, Pointer<byte> name, Pointer<byte> password, Pointer<uint> request) =>
        Call(client, (name, password, request),
            static (c, a) => c.Account.Create(a.name.Text("name"), a.password.Text("password"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_log_in")]
    public static Status LogIn(ulong client, Pointer<byte> name, Pointer<byte> password, Pointer<uint> request) =>
        Call(client, (name, password, request),
            static (c, a) => c.Account.LogIn(a.name.Text("name"), a.password.Text("password"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_resume_login")]
    public static Status ResumeLogin(ulong client, Pointer<byte> name, Pointer<byte> token, Pointer<uint> request) =>
        Call(client, (name, token, request),
            static (c, a) => c.Account.Resume(a.name.Text("name"), a.token.Text("refresh_token"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_sign_in")]
    public static Status SignIn(ulong client, Pointer<byte> name, Pointer<uint> request) =>
        Call(client, (name, request),
            static (c, a) => c.Account.SignIn(a.name.IsNull ? null : a.name.Text("wanted_name"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_answer_proof")]
    public static Status AnswerProof(ulong client, uint number, Pointer<Proof> proof) =>
        Call(client, (number, proof), static (c, a) => c.Account.AnswerProof(a.number, a.proof));

    [UnmanagedCallersOnly(EntryPoint = "ps_change_password")]
    public static Status ChangePassword(ulong client, Pointer<byte> old, Pointer<byte> next, Pointer<uint> request) =>
        Call(client, (old, next, request),
            static (c, a) => c.Account.ChangePassword(
                a.old.Text("old_password"), a.next.Text("new_password"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_link")]
    public static Status Link(ulong client, Pointer<Proof> proof, Pointer<uint> request) =>
        Call(client, (proof, request), static (c, a) => c.Account.Link(a.proof.Value("proof"), ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_request")]
    public static Status Request(ulong client, RequestKind kind, Pointer<byte> text, Pointer<uint> request) =>
        Call(client, (kind, text, request), static (c, a) => c.Account.Request(a.kind, a.text, ref a.request.Value("request")));

    [UnmanagedCallersOnly(EntryPoint = "ps_answer_http")]
    public static Status AnswerHttp(ulong client, uint number, int status, int retryAfter, Pointer<byte> body, uint size) =>
        Call(client, (number, status, retryAfter, body, size),
            static (c, a) => c.Http.Answer(a.number, a.status, a.retryAfter, a.body.Elements(a.size, "body")));

    [UnmanagedCallersOnly(EntryPoint = "ps_connect")]
    public static Status Connect(ulong client) => Call(client, 0, static (c, _) => c.Connect());

    [UnmanagedCallersOnly(EntryPoint = "ps_leave")]
    public static Status Leave(ulong client) => Call(client, 0, static (c, _) => c.Leave());

    [UnmanagedCallersOnly(EntryPoint = "ps_update")]
    public static Status Update(ulong client, Pointer<Controls> controls) =>
        Call(client, controls, static (c, controls) => c.Update(controls.Value("controls")));

    [UnmanagedCallersOnly(EntryPoint = "ps_update_for_display")]
    public static Status UpdateForDisplay(ulong client, Pointer<Controls> controls, double displaySeconds) =>
        Call(client, (controls, displaySeconds), static (c, a) => c.Update(a.controls.Value("controls"), a.displaySeconds));

    [UnmanagedCallersOnly(EntryPoint = "ps_track")]
    public static Status Track(ulong client, Pointer<Poses> poses) =>
        Call(client, poses, static (c, poses) => c.Track(null, poses.Value("poses")));

    [UnmanagedCallersOnly(EntryPoint = "ps_track_in_play_area")]
    public static Status TrackInPlayArea(ulong client, Pointer<Quat> rotation, Pointer<Poses> poses) =>
        Call(client, (rotation, poses), static (c, a) => c.Track(a.rotation.Value("rotation"), a.poses.Value("poses")));

    [UnmanagedCallersOnly(EntryPoint = "ps_reset_play_area")]
    public static Status ResetPlayArea(ulong client) => Call(client, 0, static (c, _) => c.ResetPlayArea());

    [UnmanagedCallersOnly(EntryPoint = "ps_recentre")]
    public static Status Recentre(ulong client, Pointer<Vec3> shift) =>
        Call(client, shift, static (c, shift) => c.Recentre(out shift.Value("shift")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_player")]
    public static Status GetPlayer(ulong client, Pointer<PlayerView> player) =>
        Call(client, player, static (c, player) => c.GetPlayer(out player.Value("player")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_sea")]
    public static Status GetSea(ulong client, Pointer<Sea> sea) => Call(client, sea, static (c, sea) => c.GetSea(out sea.Value("sea")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_time")]
    public static Status GetTime(ulong client, Pointer<long> milliseconds) =>
        Call(client, milliseconds, static (c, milliseconds) => c.GetTime(out milliseconds.Value("milliseconds")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_others")]
    public static Status GetOthers(ulong client, Pointer<PlayerAvatar> array, uint capacity, Pointer<uint> count) =>
        Call(client, new Output<PlayerAvatar>(array, capacity, count), static (c, output) => c.GetOthers(output));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_crowd")]
    public static Status GetCrowd(ulong client, Pointer<PlayerAvatar> array, uint capacity, Pointer<uint> count) =>
        Call(client, new Output<PlayerAvatar>(array, capacity, count), static (c, output) => c.GetCrowd(output));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_bodies")]
    public static Status GetBodies(ulong client, Pointer<Body> array, uint capacity, Pointer<uint> count) =>
        Call(client, new Output<Body>(array, capacity, count), static (c, output) => c.GetBodies(output));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_component")]
    public static Status GetComponent(ulong client, ulong id, int isPlayer, int component, Pointer<byte> value, uint size) =>
        Call(client, (id, isPlayer, component, value, size),
            static (c, a) => c.GetComponent(new(a.id, a.isPlayer != 0), a.component, a.value.Elements(a.size, "value")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_text")]
    public static Status GetText(ulong client, TextKind kind, ulong id, Pointer<byte> array, uint capacity, Pointer<uint> count) =>
        Call(client, (kind, id, output: new Output<byte>(array, capacity, count)),
            static (c, a) => a.output.Write(c.GetText(a.kind, a.id)));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_items")]
    public static Status GetItems(ulong client, ItemsKind kind, int number, Pointer<Item> array, uint capacity, Pointer<uint> count) =>
        Call(client, (kind, number, output: new Output<Item>(array, capacity, count)),
            static (c, a) => c.GetItems(a.kind, a.number, a.output));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_statistics")]
    public static Status GetStatistics(ulong client, Pointer<Statistics> statistics) =>
        Call(client, statistics, static (c, statistics) => c.GetStatistics(out statistics.Value("statistics")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_network_status")]
    public static Status GetNetworkStatus(ulong client, Pointer<NetworkStatus> status) =>
        Call(client, status, static (c, status) => c.GetNetworkStatus(out status.Value("status")));

    [UnmanagedCallersOnly(EntryPoint = "ps_act")]
    public static Status Act(ulong client, Pointer<BuiltInAction> action, Pointer<uint> number) =>
        Call(client, (action, number), static (c, a) => c.Act(a.action.Value("action"), out a.number.Value("number")));

    [UnmanagedCallersOnly(EntryPoint = "ps_perform")]
    public static Status Perform(
        ulong client, int action, Pointer<byte> value, uint size, ulong target, int isPlayer, Hand hand, Pointer<uint> number) =>
        Call(client, (action, value, size, target, isPlayer, hand, number),
            static (c, a) => c.Perform(
                a.action, a.value.Elements(a.size, "value"), new(a.target, a.isPlayer != 0), a.hand, out a.number.Value("number")));

    [UnmanagedCallersOnly(EntryPoint = "ps_say")]
    public static Status Say(ulong client, Pointer<byte> text) => Call(client, text, static (c, text) => c.Say(text.Text("text")));

    [UnmanagedCallersOnly(EntryPoint = "ps_report")]
    public static Status Report(ulong client, ulong player, Pointer<byte> reason) =>
        Call(client, (player, reason), static (c, a) => c.Report(a.player, a.reason.Text("reason")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_mesh")]
    public static Status GetMesh(
        ulong client, uint number, Pointer<Vertex> vertices, uint vertexCapacity, Pointer<int> indices, uint indexCapacity) =>
        Call(client, (number, vertices, vertexCapacity, indices, indexCapacity),
            static (c, a) => c.Meshes.Copy(
                a.number, a.vertices.Elements(a.vertexCapacity, "vertices"), a.indices.Elements(a.indexCapacity, "indices")));

    [UnmanagedCallersOnly(EntryPoint = "ps_set_terrain_limits")]
    public static Status SetTerrainLimits(ulong client, Pointer<TerrainLimits> limits) =>
        Call(client, limits, static (c, limits) => c.SetTerrainLimits(limits.Value("limits")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_material")]
    public static Status GetMaterial(ulong client, int number, Pointer<TerrainMaterial> material) =>
        Call(client, (number, material), static (c, a) => c.GetMaterial(a.number, out a.material.Value("material")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_field")]
    public static Status GetField(ulong client, Pointer<byte> name, Pointer<Vec3> place, Pointer<float> value) => Call(
        client, (name, place, value), static (c, a) => c.GetField(a.name.Text("name"), a.place.Value("place"), out a.value.Value("value")));

    [UnmanagedCallersOnly(EntryPoint = "ps_raycast")]
    public static Status Raycast(ulong client, Pointer<TerrainRay> ray, Pointer<TerrainHit> hit) =>
        Call(client, (ray, hit), static (c, a) => c.Raycast(a.ray.Value("ray"), out a.hit.Value("hit")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_boxes")]
    public static Status GetBoxes(
        ulong client, SceneryKind kind, int number, Pointer<SceneryBox> array, uint capacity, Pointer<uint> count) =>
        Call(client, (kind, number, output: new Output<SceneryBox>(array, capacity, count)),
            static (c, a) => c.GetBoxes(a.kind, a.number, a.output));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_batch")]
    public static Status GetBatch(
        ulong client, uint number, Pointer<Batch> batch, Pointer<BatchInstance> array, uint capacity, Pointer<uint> count) =>
        Call(client, (number, batch, output: new Output<BatchInstance>(array, capacity, count)),
            static (c, a) => c.GetBatch(a.number, out a.batch.Value("batch"), a.output));

    [UnmanagedCallersOnly(EntryPoint = "ps_point_at")]
    public static Status PointAt(ulong client, Pointer<Vec3> from, Pointer<Vec3> direction, Pointer<SceneryTarget> target) =>
        Call(client, (from, direction, target),
            static (c, a) => c.PointAt(a.from.Value("from"), a.direction.Value("direction"), out a.target.Value("target")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_site")]
    public static Status GetSite(ulong client, int number, Pointer<Vec3> from, Pointer<Vec3> direction, Pointer<Site> site) =>
        Call(client, (number, from, direction, site),
            static (c, a) => c.GetSite(a.number, a.from.Value("from"), a.direction.Value("direction"), out a.site.Value("site")));

    [UnmanagedCallersOnly(EntryPoint = "ps_send_stream_frame")]
    public static Status SendStreamFrame(ulong client, int stream, Pointer<byte> bytes, uint size) =>
        Call(client, (stream, bytes, size), static (c, a) => c.SendStreamFrame(a.stream, a.bytes.Elements(a.size, "bytes")));

    [UnmanagedCallersOnly(EntryPoint = "ps_next_stream_frame")]
    public static Status NextStreamFrame(ulong client, Pointer<StreamFrame> frame) =>
        Call(client, frame, static (c, frame) => c.NextStreamFrame(out frame.Value("frame")));

    [UnmanagedCallersOnly(EntryPoint = "ps_get_dropped_stream_frames")]
    public static Status GetDroppedStreamFrames(ulong client, Pointer<long> count) =>
        Call(client, count, static (c, count) => c.GetDroppedStreamFrames(out count.Value("count")));

    [UnmanagedCallersOnly(EntryPoint = "ps_next_event")]
    public static Status NextEvent(ulong client, Pointer<ClientEvent> next) =>
        Call(client, next, static (c, next) => c.NextEvent(out next.Value("event")));

    private static Status Write(this Output<byte> output, string? text)
    {
        var status = output.Reserve(text is null ? 0 : Encoding.UTF8.GetByteCount(text) + 1, out var room);
        if (!room.IsEmpty)
            room[Encoding.UTF8.GetBytes(text, room)] = 0;
        return text is null ? Status.None : status;
    }

    private static string HashLines()
    {
        const int ticks = 100_000;
        SodiumCryptography.Install();
        using var lines = new StringWriter { NewLine = "\n" };
        TerrainBits.Print(lines);
        lines.WriteLine($"walk {ticks} {Walk.Hash(ticks)}");
        lines.WriteLine($"scenery {SceneryBits.Hash()}");
        return lines.ToString();
    }
}
