#nullable enable
using System;
using System.Text;
using static PlanetarySurvival.Engine.Imports;

namespace PlanetarySurvival.Engine
{
    /// <summary>
    /// The client of one player. Use it on one thread: call <c>Update</c> once per frame, and then <see cref="NextEvent"/> until
    /// it returns false. Only members that take or return a string allocate. Wrong use throws <see cref="PlanetaryException"/>.
    /// </summary>
    /// <remarks>Each member calls the function of its name in planetary.h, which has the details.</remarks>
    public sealed unsafe partial class PlanetaryClient : IDisposable
    {
        private readonly ulong _handle;
        private PlayerAvatar[] _others = new PlayerAvatar[128];
        private PlayerAvatar[] _crowd = new PlayerAvatar[128];
        private Body[] _bodies = new Body[512];
        private Item[] _items = new Item[128];
        private byte[] _text = new byte[256];

        // The library outlives a domain reload, and the servers would wait for the players of the old scripts.
        static PlanetaryClient() => AppDomain.CurrentDomain.DomainUnload += (_, _) => Check(ps_close_all());

        /// <param name="gateway">Such as <c>http://127.0.0.1:8080</c>.</param>
        /// <param name="manifest">The text of the game's manifest; null for no game.</param>
        /// <param name="options">Android needs <see cref="Option.HostHttp"/> for https.</param>
        /// <param name="detailMetres">Terrain has full resolution and edits this far: 25 to 200, or 0 for the default.</param>
        /// <param name="viewMetres">It has coarser meshes this far: up to 10,000, or 0 for the default.</param>
        /// <param name="axes">Unity's by default.</param>
        public PlanetaryClient(
            string gateway, string? manifest, Option options = Option.None, int detailMetres = 0, int viewMetres = 0,
            Axes axes = Axes.Unity)
        {
            fixed (byte* address = Utf8(gateway), game = Utf8(manifest))
            {
                var all = new Options
                {
                    AbiVersion = AbiVersion,
                    Axes = axes,
                    Flags = options,
                    DetailMetres = detailMetres,
                    ViewMetres = viewMetres,
                    Gateway = (IntPtr)address,
                    Manifest = (IntPtr)game,
                };
                Check(ps_open(all, out _handle));
            }
        }

        ~PlanetaryClient() => Close();

        internal ulong Handle => _handle;

        /// <summary>The own player and the state of the connection.</summary>
        public PlayerView Player => Checked(ps_get_player(_handle, out var player), player);

        /// <summary>All zeros until the player is in the world.</summary>
        public Sea Sea => Checked(ps_get_sea(_handle, out var sea), sea);

        /// <summary>The time that the game's handlers read; null until a server has sent it.</summary>
        public DateTimeOffset? WorldTime =>
            Check(ps_get_time(_handle, out var milliseconds)) ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
                : (DateTimeOffset?)null;

        public Statistics Statistics => Checked(ps_get_statistics(_handle, out var statistics), statistics);

        /// <summary>Whether lag comes from the server or from the player's link.</summary>
        public NetworkStatus NetworkStatus => Checked(ps_get_network_status(_handle, out var status), status);

        /// <summary>The hashes that show whether this device computes the same bits as the servers. It takes seconds.</summary>
        public static string GetHashes()
        {
            const int bytesMax = 2048;
            var text = stackalloc byte[bytesMax];
            Check(ps_get_hashes(text, bytesMax, out var count));
            return Encoding.UTF8.GetString(text, (int)count - 1);
        }

        /// <summary>Enters the world, once a login has succeeded.</summary>
        public void Connect() => Check(ps_connect(_handle));

        /// <summary>Starts leaving. Keep updating until <see cref="State.Left"/>.</summary>
        public void Leave() => Check(ps_leave(_handle));

        /// <summary>Before the update: sets head and hands from their placements in the scene.</summary>
        public void Track(in Poses poses) => Check(ps_track(_handle, poses));

        /// <summary>The same for room-scale VR. After the update, move the XR origin to <see cref="PlayerView.PlayArea"/>.</summary>
        public void TrackInPlayArea(in Quat rotation, in Poses poses) => Check(ps_track_in_play_area(_handle, rotation, poses));

        /// <summary>Announces that the headset was recentred, before the first poses from the new centre.</summary>
        public void ResetPlayArea() => Check(ps_reset_play_area(_handle));

        /// <summary>Advances the client to the present, at any frame rate.</summary>
        public void Update(in Controls controls) => Check(ps_update(_handle, controls));

        /// <summary>The same with the time at which the frame is shown, on any clock that runs in real time. Motion is then even.</summary>
        public void Update(in Controls controls, double displaySeconds) => Check(ps_update_for_display(_handle, controls, displaySeconds));

        /// <summary>Limits the meshes that one update brings, and chooses the cores that build them.</summary>
        public void SetTerrainLimits(in TerrainLimits limits) => Check(ps_set_terrain_limits(_handle, limits));

        public bool NextEvent(out ClientEvent next) => Check(ps_next_event(_handle, out next));

        /// <summary>Moves the origin to the player, and returns what to add to the positions of all that the scene keeps.</summary>
        public Vec3 Recentre() => Checked(ps_recentre(_handle, out var shift), shift);

        /// <summary>The other players in view; valid until the next call.</summary>
        public ReadOnlySpan<PlayerAvatar> GetOthers()
        {
            while (true)
            {
                fixed (PlayerAvatar* others = _others)
                {
                    if (Fits(ps_get_others(_handle, others, (uint)_others.Length, out var count), count, ref _others))
                        return _others.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>
        /// The further players in view, where the link cannot carry all of them in <see cref="GetOthers"/>; valid until the next call.
        /// There can be a thousand, so draw them by instancing. They move only roughly and have no components.
        /// </summary>
        public ReadOnlySpan<PlayerAvatar> GetCrowd()
        {
            while (true)
            {
                fixed (PlayerAvatar* crowd = _crowd)
                {
                    if (Fits(ps_get_crowd(_handle, crowd, (uint)_crowd.Length, out var count), count, ref _crowd))
                        return _crowd.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>The item drops, structures and entities in view; valid until the next call.</summary>
        public ReadOnlySpan<Body> GetBodies()
        {
            while (true)
            {
                fixed (Body* bodies = _bodies)
                {
                    if (Fits(ps_get_bodies(_handle, bodies, (uint)_bodies.Length, out var count), count, ref _bodies))
                        return _bodies.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>The inventory, or another list of items; valid until the next call.</summary>
        public ReadOnlySpan<Item> GetItems(ItemsKind kind = ItemsKind.Carried, int number = 0)
        {
            while (true)
            {
                fixed (Item* items = _items)
                {
                    if (Fits(ps_get_items(_handle, kind, number, items, (uint)_items.Length, out var count), count, ref _items))
                        return _items.AsSpan(0, (int)count);
                }
            }
        }

        /// <summary>A name or message; null if there is none, or a player's name is still being looked up.</summary>
        public string? GetText(TextKind kind, ulong id = 0)
        {
            while (true)
            {
                fixed (byte* text = _text)
                {
                    if (Fits(ps_get_text(_handle, kind, id, text, (uint)_text.Length, out var count), count, ref _text))
                        return count == 0 ? null : Encoding.UTF8.GetString(_text, 0, (int)count - 1);
                }
            }
        }

        /// <summary>A component of a player, also the own one. False if it has none, or it has not arrived yet.</summary>
        public bool TryGet<T>(in PlayerAvatar player, out T component)
            where T : unmanaged, IGameComponent => TryGet(player.Id, isPlayer: 1, out component);

        /// <summary>A component of a structure or entity.</summary>
        public bool TryGet<T>(in Body body, out T component)
            where T : unmanaged, IGameComponent => TryGet(body.Id, isPlayer: 0, out component);

        /// <summary>Queues an action, and returns the number that its <see cref="EventKind.Action"/> repeats.</summary>
        public uint Act(in BuiltInAction action) => Checked(ps_act(_handle, action, out var number), number);

        /// <summary>The same for an action of the game.</summary>
        public uint Perform<T>(T action, ulong target = 0, bool isPlayer = false, Hand hand = Hand.Right)
            where T : unmanaged, IGameAction =>
            Checked(
                ps_perform(_handle, action.ActionNumber, &action, (uint)sizeof(T), target, isPlayer ? 1 : 0, hand, out var number), number);

        /// <summary>Sends chat. False if the player is not in the game, or writes too fast.</summary>
        public bool Say(string text) => Check(ps_say(_handle, Utf8(text)));

        /// <summary>
        /// Reports another player to the operators; an <see cref="EventKind.Report"/> follows. False if the player is not in the game, or
        /// its previous report is still open.
        /// </summary>
        public bool Report(ulong player, string reason = "") => Check(ps_report(_handle, player, Utf8(reason)));

        /// <summary>Copies the mesh of a <see cref="EventKind.MeshAdded"/>.</summary>
        public void GetMesh(uint number, Span<Vertex> vertices, Span<int> indices)
        {
            fixed (Vertex* vertex = vertices)
            fixed (int* index = indices)
                Check(ps_get_mesh(_handle, number, vertex, (uint)vertices.Length, index, (uint)indices.Length));
        }

        public bool Raycast(in TerrainRay ray, out TerrainHit hit) => Check(ps_raycast(_handle, ray, out hit));

        /// <summary>The material of a vertex or a hit. False for one of a game whose manifest the client lacks.</summary>
        public bool TryGetMaterial(int number, out TerrainMaterial material) => Check(ps_get_material(_handle, number, out material));

        /// <summary>A field that the game has declared for its planet, such as a biome. It is 0 until the player is in the world.</summary>
        public float GetField(string name, Vec3 place) => Checked(ps_get_field(_handle, Utf8(name), place, out var value), value);

        /// <summary>Ends the client at once.</summary>
        public void Dispose()
        {
            Close();
            GC.SuppressFinalize(this);
        }

        // The handle is 0 if the constructor has failed, and stale after a second Dispose or a domain's end.
        private void Close()
        {
            if (_handle != 0 && ps_close(_handle) is var status && status != Status.StaleHandle)
                Check(status);
        }

        private bool TryGet<T>(ulong id, int isPlayer, out T component)
            where T : unmanaged, IGameComponent
        {
            T value = default;
            var isThere = Check(ps_get_component(_handle, id, isPlayer, value.ComponentNumber, &value, (uint)sizeof(T)));
            component = value;
            return isThere;
        }

        private static bool Fits<T>(Status status, uint count, ref T[] buffer)
        {
            if (status == Status.ShortBuffer)
                buffer = new T[2 * count];
            else
                Check(status);
            return status != Status.ShortBuffer;
        }

        // The library would stop reading at a zero.
        private static byte[]? Utf8(string? text) => text is null ? null
            : text.IndexOf('\0') >= 0 ? throw new PlanetaryException(Status.InvalidArgument, "A text contains a zero character.")
            : Encoding.UTF8.GetBytes(text + "\0");

        private static T Checked<T>(Status status, T value)
        {
            Check(status);
            return value;
        }

        private static bool Check(Status status) =>
            status >= 0 ? status == Status.Ok : throw new PlanetaryException(status, new Utf8Text(ps_last_error()).ToString());
    }
}
