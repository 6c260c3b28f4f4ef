#nullable enable
using System;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Engine
{
    /// <summary>The functions of planetary.h. Every argument is blittable, so no call marshals or allocates.</summary>
    internal static unsafe class Imports
    {
        public const uint AbiVersion = 1;

        private const string Library = "planetary";

        [DllImport(Library)]
        public static extern IntPtr ps_last_error();

        [DllImport(Library)]
        public static extern Status ps_get_hashes(byte* text, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_open(in Options options, out ulong client);

        [DllImport(Library)]
        public static extern Status ps_close(ulong client);

        [DllImport(Library)]
        public static extern Status ps_close_all();

        [DllImport(Library)]
        public static extern Status ps_create_account(ulong client, byte[]? name, byte[]? password, out uint request);

        [DllImport(Library)]
        public static extern Status ps_log_in(ulong client, byte[]? name, byte[]? password, out uint request);

        [DllImport(Library)]
        public static extern Status ps_resume_login(ulong client, byte[]? name, byte[]? refreshToken, out uint request);

        [DllImport(Library)]
        public static extern Status ps_sign_in(ulong client, byte[]? wantedName, out uint request);

        [DllImport(Library)]
        public static extern Status ps_answer_proof(ulong client, uint number, Proof* proof);

        [DllImport(Library)]
        public static extern Status ps_change_password(ulong client, byte[]? oldPassword, byte[]? newPassword, out uint request);

        [DllImport(Library)]
        public static extern Status ps_link(ulong client, Proof* proof, out uint request);

        [DllImport(Library)]
        public static extern Status ps_request(ulong client, RequestKind kind, byte[]? text, out uint request);

        [DllImport(Library)]
        public static extern Status ps_answer_http(ulong client, uint number, int status, int retryAfter, byte* body, uint size);

        [DllImport(Library)]
        public static extern Status ps_connect(ulong client);

        [DllImport(Library)]
        public static extern Status ps_leave(ulong client);

        [DllImport(Library)]
        public static extern Status ps_update(ulong client, in Controls controls);

        [DllImport(Library)]
        public static extern Status ps_update_for_display(ulong client, in Controls controls, double displaySeconds);

        [DllImport(Library)]
        public static extern Status ps_track(ulong client, in Poses poses);

        [DllImport(Library)]
        public static extern Status ps_track_in_play_area(ulong client, in Quat rotation, in Poses poses);

        [DllImport(Library)]
        public static extern Status ps_reset_play_area(ulong client);

        [DllImport(Library)]
        public static extern Status ps_recentre(ulong client, out Vec3 shift);

        [DllImport(Library)]
        public static extern Status ps_get_player(ulong client, out PlayerView player);

        [DllImport(Library)]
        public static extern Status ps_get_sea(ulong client, out Sea sea);

        [DllImport(Library)]
        public static extern Status ps_get_time(ulong client, out long milliseconds);

        [DllImport(Library)]
        public static extern Status ps_get_others(ulong client, PlayerAvatar* avatars, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_crowd(ulong client, PlayerAvatar* avatars, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_bodies(ulong client, Body* bodies, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_component(ulong client, ulong id, int isPlayer, int component, void* value, uint size);

        [DllImport(Library)]
        public static extern Status ps_get_text(ulong client, TextKind kind, ulong id, byte* text, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_items(ulong client, ItemsKind kind, int number, Item* items, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_statistics(ulong client, out Statistics statistics);

        [DllImport(Library)]
        public static extern Status ps_get_network_status(ulong client, out NetworkStatus status);

        [DllImport(Library)]
        public static extern Status ps_act(ulong client, in BuiltInAction action, out uint number);

        [DllImport(Library)]
        public static extern Status ps_perform(
            ulong client, int action, void* value, uint size, ulong target, int isPlayer, Hand hand, out uint number);

        [DllImport(Library)]
        public static extern Status ps_say(ulong client, byte[]? text);

        [DllImport(Library)]
        public static extern Status ps_send_stream_frame(ulong client, int stream, byte* bytes, uint size);

        [DllImport(Library)]
        public static extern Status ps_next_stream_frame(ulong client, out StreamFrame frame);

        [DllImport(Library)]
        public static extern Status ps_get_dropped_stream_frames(ulong client, out long count);

        [DllImport(Library)]
        public static extern Status ps_report(ulong client, ulong player, byte[]? reason);

        [DllImport(Library)]
        public static extern Status ps_get_mesh(
            ulong client, uint number, Vertex* vertices, uint vertexCapacity, int* indices, uint indexCapacity);

        [DllImport(Library)]
        public static extern Status ps_set_terrain_limits(ulong client, in TerrainLimits limits);

        [DllImport(Library)]
        public static extern Status ps_get_material(ulong client, int number, out TerrainMaterial material);

        [DllImport(Library)]
        public static extern Status ps_get_field(ulong client, byte[]? name, in Vec3 place, out float value);

        [DllImport(Library)]
        public static extern Status ps_raycast(ulong client, in TerrainRay ray, out TerrainHit hit);

        [DllImport(Library)]
        public static extern Status ps_get_boxes(
            ulong client, SceneryKind kind, int number, SceneryBox* boxes, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_get_batch(
            ulong client, uint number, out Batch batch, BatchInstance* instances, uint capacity, out uint count);

        [DllImport(Library)]
        public static extern Status ps_point_at(ulong client, in Vec3 from, in Vec3 direction, out SceneryTarget target);

        [DllImport(Library)]
        public static extern Status ps_get_site(ulong client, int number, in Vec3 from, in Vec3 direction, out Site site);

        [DllImport(Library)]
        public static extern Status ps_next_event(ulong client, out ClientEvent next);
    }
}
