/* The Planetary Survival client for any engine. docs/engines.md in the source checkout is the manual.

   - A function returns PS_OK, PS_NONE or a negative status, which ps_last_error explains. Network and server failures are events.
   - Nothing blocks or calls back. Call ps_update once per frame, and then ps_next_event until it returns PS_NONE.
   - Any thread may call. Calls for one client run one at a time.
   - Text is UTF-8 and ends with a zero. Names and chat come from players: show them as plain text.
   - A function that fills an array always sets *count to the full number of elements. If that exceeds the capacity, it returns
     PS_SHORT_BUFFER. With a capacity of 0 the array may be NULL.
   - Positions, rotations and lengths use the axes and units of ps_options.axes. Positions count from the client's origin, which is
     where the player logged in, until ps_recentre. The planet is round, so "up" is the axes' up only at the north pole.
   - Later releases add functions and enum values, but change no struct. Ignore events of an unknown kind. */
#ifndef PLANETARY_H
#define PLANETARY_H

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define PS_ABI_VERSION 1

/* A client's handle. It is never 0, and never reused. */
typedef uint64_t ps_client;

typedef int32_t ps_status;
enum {
    PS_OK = 0,
    PS_NONE = 1, /* no error: there is no such event, component, name or hit */
    PS_INVALID_ARGUMENT = -1,
    PS_STALE_HANDLE = -2,
    PS_SHORT_BUFFER = -3,
    PS_WRONG_STATE = -4,
    PS_UNSUPPORTED = -5, /* this system lacks what the call needs */
    PS_INTERNAL_ERROR = -6
};

typedef struct ps_vec3 { float x, y, z; } ps_vec3;
typedef struct ps_quat { float x, y, z, w; } ps_quat;
typedef struct ps_placement { ps_vec3 position; ps_quat rotation; } ps_placement;

/* ---- The library ---- */

/* Why the last call on this thread failed. Never NULL; valid until the thread's next failure. */
const char *ps_last_error(void);

/* Writes 16 lines of hashes of terrain, plants and movement, in 2,048 bytes at most. It takes seconds. A device whose lines equal
   those of tests/World.Tests/Golden/terrain.txt and walk.txt computes the same bits as the servers. */
ps_status ps_get_hashes(char *text, uint32_t capacity, uint32_t *count);

enum {
    PS_AXES_UNITY = 0,   /* x right, y up, z forward; metres */
    PS_AXES_OPEN_XR = 1, /* x right, y up, z back; metres. Also Godot's. */
    PS_AXES_UNREAL = 2   /* x forward, y right, z up; centimetres */
};

enum {
    PS_OPTION_HOST_HTTP = 1,        /* the host performs HTTP: see PS_EVENT_HTTP. Android needs it for https. */
    PS_OPTION_RELAY = 2,            /* game traffic goes through the gateway */
    PS_OPTION_NO_TERRAIN = 4,       /* no meshes are built */
    PS_OPTION_COUNTERCLOCKWISE = 8, /* the winding of front faces; by default it is clockwise, as in Unity and Godot */
    PS_OPTION_STANDALONE = 16,      /* for a standalone headset: coarser distant terrain, whose view ends where an eye would see more
                                       than 60 meshes or 200,000 triangles. Distances of 0 are then 25 and 1,000 m. */
    PS_OPTION_PLAIN_HTTP = 32,      /* accepts a public http:// gateway, although anyone on the way can read passwords and tickets */
    PS_OPTION_SCENERY = 64,         /* the host draws pieces and plants, and takes any number of bodies. A game with pieces or plants
                                       needs it. */
    PS_OPTION_NO_BATCHES = 128      /* with PS_OPTION_SCENERY, for a host without a display: no batches are built */
};

typedef struct ps_options {
    uint32_t abi_version;  /* PS_ABI_VERSION */
    int32_t axes;          /* PS_AXES_* */
    uint32_t flags;        /* PS_OPTION_* */
    int32_t detail_metres; /* terrain has full resolution and edits this far: 25 to 200, or 0 for 60 */
    int32_t view_metres;   /* and coarser meshes this far: up to 10,000, or 0 for 2,500 */
    const char *gateway;   /* such as "http://127.0.0.1:8080" */
    const char *manifest;  /* the text of the game's manifest, from "ops game export"; NULL for no game */
} ps_options;

/* Creates a client for one player. It sends nothing yet. */
ps_status ps_open(const ps_options *options, ps_client *client);

/* Ends a client at once. It sends one goodbye, but only ps_leave waits for the server's answer. */
ps_status ps_close(ps_client client);

/* Ends all clients, as before a reload of the host's scripts. */
ps_status ps_close_all(void);

/* ---- Accounts ----
   Each of these starts a request to the gateway and sets *request to its number, which PS_EVENT_REQUEST_DONE repeats. At most 16 may
   be open. A login replaces the previous one, so the player must not be connected. */

ps_status ps_create_account(ps_client client, const char *name, const char *password, uint32_t *request);
ps_status ps_log_in(ps_client client, const char *name, const char *password, uint32_t *request);

/* Continues the login of PS_EVENT_REFRESH_TOKEN. */
ps_status ps_resume_login(ps_client client, const char *name, const char *refresh_token, uint32_t *request);

/* Logs in with Steam, Meta or OpenID Connect: PS_EVENT_PROOF_NEEDED follows. A new account gets a name like the wanted one, which may
   be empty. With NULL, an identity without an account fails as PS_FAILURE_NO_SUCH_PLAYER. */
ps_status ps_sign_in(ps_client client, const char *wanted_name, uint32_t *request);

enum { PS_PROVIDER_OPEN_ID = 0, PS_PROVIDER_STEAM = 1, PS_PROVIDER_META = 2 };

typedef struct ps_proof {
    int32_t provider;  /* PS_PROVIDER_* */
    uint64_t user;     /* Meta's user id */
    uint64_t app;      /* Meta's app id if the game has several, or 0 */
    const char *token; /* the ID token, Steam's web API ticket in hexadecimal, or Meta's nonce */
} ps_proof;

/* Answers PS_EVENT_PROOF_NEEDED within a minute; NULL if the platform gave no proof. Returns PS_NONE if it is no longer awaited. Here
   and for ps_answer_http, the time in which the host takes no events does not count. */
ps_status ps_answer_proof(ps_client client, uint32_t number, const ps_proof *proof);

/* Changes the password of the player who has logged in. Unlike PS_REQUEST_SET_PASSWORD, it also works after ps_resume_login.
   PS_EVENT_REFRESH_TOKEN follows. After PS_FAILURE_UNREACHABLE either password may be the valid one, and the login goes on. */
ps_status ps_change_password(ps_client client, const char *old_password, const char *new_password, uint32_t *request);

/* Lets another identity sign in as this player. */
ps_status ps_link(ps_client client, const ps_proof *proof, uint32_t *request);

enum {
    PS_REQUEST_LOG_OUT = 1,
    PS_REQUEST_SET_PASSWORD = 2,    /* text: the new one */
    PS_REQUEST_PROVIDERS = 3,       /* a row for each linked provider */
    PS_REQUEST_UNLINK = 4,          /* text: the provider */
    PS_REQUEST_FRIENDS = 5,         /* a row for each, with its player; the value is 1 if it is online, 0 if not, and -1 if unknown */
    PS_REQUEST_ADD_FRIEND = 6,      /* text: the name */
    PS_REQUEST_REMOVE_FRIEND = 7,   /* text: the name */
    PS_REQUEST_BLOCKED = 8,         /* a row for each name */
    PS_REQUEST_BLOCK = 9,           /* text: the name */
    PS_REQUEST_UNBLOCK = 10,        /* text: the name */
    PS_REQUEST_LEADERBOARD = 11,    /* a row for each of the first 100, with the experience as its value */
    PS_REQUEST_RETURN_TO_SPAWN = 12 /* the value is the seconds until the move, or after PS_FAILURE_TOO_SOON until the next one */
};

/* A request of the player who has logged in. The text may be NULL where none is listed. */
ps_status ps_request(ps_client client, int32_t kind, const char *text, uint32_t *request);

/* Answers PS_EVENT_HTTP within 15 s. status is the HTTP status, or 0 if there was no response: the body then says why. retry_after is
   the seconds of that header, or 0. Returns PS_NONE if the answer is no longer awaited. */
ps_status ps_answer_http(ps_client client, uint32_t number, int32_t status, int32_t retry_after, const void *body, uint32_t size);

/* ---- Playing ---- */

/* Enters the world after a login. A manifest that does not fit it ends in PS_STATE_FAILED with PS_REASON_OTHER_GAME. */
ps_status ps_connect(ps_client client);

/* Starts leaving. Keep updating until PS_STATE_LEFT, which takes at most 1.5 s. */
ps_status ps_leave(ps_client client);

enum { PS_BUTTON_JUMP = 1, PS_BUTTON_RUN = 2, PS_BUTTON_GATHER = 4, PS_BUTTON_JETPACK = 8 };

typedef struct ps_controls {
    float right, forward; /* the stick, -1 to 1, relative to look */
    ps_vec3 look;         /* a direction of any length; zero keeps the last one */
    uint32_t buttons;     /* PS_BUTTON_* */
} ps_controls;

/* Advances the client to the present, at any frame rate. It fails while 16,384 events are unread. */
ps_status ps_update(ps_client client, const ps_controls *controls);

/* The same, but motion is even also if the calls are not. display_seconds is when this frame will be shown, on any clock that runs in
   real time, such as OpenXR's predicted display time. If that clock stops, jumps or is scaled, the client follows its own. */
ps_status ps_update_for_display(ps_client client, const ps_controls *controls, double display_seconds);

/* A finger is straight at 0 and fully bent at 1. */
typedef struct ps_hand_pose { ps_placement placement; float thumb, index, middle, ring, little; } ps_hand_pose;
typedef struct ps_poses { ps_placement head; ps_hand_pose left, right; } ps_poses;

/* Before ps_update: sets head and hands from their placements in the scene. It never moves the body. */
ps_status ps_track(ps_client client, const ps_poses *poses);

/* The same for room-scale VR, with placements relative to the play area. The body walks after the head. rotation is the play area's,
   upright on the planet. After ps_update, move the play area to ps_player.play_area. */
ps_status ps_track_in_play_area(ps_client client, const ps_quat *rotation, const ps_poses *poses);

/* Announces that the headset was recentred. Call it before the first ps_track_in_play_area with poses from the new centre: the play area
   then moves so that the head and the body stay where they are. A jump that no head could make is treated so without this call. To keep
   the view's direction too, turn the play area back by the change of the head's yaw. */
ps_status ps_reset_play_area(ps_client client);

/* Moves the origin to the player. Add *shift to the positions of all that the scene keeps, such as the meshes. Floats lose precision
   far from the origin, so call it whenever the player has walked or been teleported a kilometre from it. */
ps_status ps_recentre(ps_client client, ps_vec3 *shift);

enum {
    PS_STATE_IDLE, PS_STATE_CONNECTING, PS_STATE_PLAYING, PS_STATE_WAITING, PS_STATE_RECONNECTING, PS_STATE_LEAVING, PS_STATE_LEFT,
    PS_STATE_FAILED
};

/* The SDK's README explains the states and reasons. */
enum {
    PS_REASON_NONE, PS_REASON_GATEWAY_UNREACHABLE, PS_REASON_GATEWAY_BUSY, PS_REASON_WRONG_PASSWORD, PS_REASON_GATEWAY_REFUSED,
    PS_REASON_UPDATE_NEEDED, PS_REASON_TICKET_REFUSED, PS_REASON_SERVER_FULL, PS_REASON_SERVER_GONE, PS_REASON_SERVER_SILENT,
    PS_REASON_SERVER_WAITS, PS_REASON_PLAYER_MOVING, PS_REASON_INPUTS_NOT_SAFE, PS_REASON_PLAYED_ELSEWHERE, PS_REASON_RULES_BROKEN,
    PS_REASON_SLEPT, PS_REASON_KICKED, PS_REASON_WRONG_STEP_RATE, PS_REASON_BANNED, PS_REASON_QUEUED, PS_REASON_IDLE,
    PS_REASON_OTHER_GAME, PS_REASON_ISOLATED
};

enum {
    PS_FLAG_ON_GROUND = 1, PS_FLAG_IN_WATER = 2, PS_FLAG_JETTING = 4,
    PS_FLAG_GAME_ACTIVE = 256,     /* the world runs the manifest's game */
    PS_FLAG_TERRAIN_COMPLETE = 512 /* every mesh is present and up to date */
};

/* body is the point between the feet, upright and facing the heading. */
typedef struct ps_avatar { uint64_t id; ps_placement body; ps_poses poses; } ps_avatar;

typedef struct ps_player {
    int32_t state;          /* PS_STATE_* */
    int32_t reason;         /* PS_REASON_*: why it is not playing. PS_TEXT_PROBLEM says it in words. */
    int32_t queue_position; /* in the login queue of a full server, from 1; 0 outside it */
    uint32_t flags;         /* PS_FLAG_* */
    ps_avatar avatar;       /* smoothed, for rendering */
    ps_placement play_area;
    ps_vec3 feet;           /* the exact prediction */
    ps_vec3 velocity;
    ps_vec3 planet_centre;
    float planet_radius;
    uint32_t fuel;          /* of the jetpack, in ticks of 1/90 s */
    uint32_t experience;
    uint64_t technologies;  /* bit i is set if technology i is unlocked */
    uint64_t held_left, held_right; /* the bodies in its hands, or 0. Draw them at the controllers. */
} ps_player;

ps_status ps_get_player(ps_client client, ps_player *player);

/* The sea is a sphere, and all below it that is not rock is water. No mesh shows it. surface is its point above or below the player,
   upright: a plane there is exact nearby, and 0.6 m too high at 100 m on a planet of 8 km. */
typedef struct ps_sea { ps_vec3 centre; float radius; ps_placement surface; } ps_sea;

/* Returns PS_NONE, and zeros, until the player is in the world, and on a planet without a sea. */
ps_status ps_get_sea(ps_client client, ps_sea *sea);

/* The time that the game's handlers read, in milliseconds since 1970. Returns PS_NONE until a server has sent it. */
ps_status ps_get_time(ps_client client, int64_t *milliseconds);

/* The other players in view, interpolated for this frame. */
ps_status ps_get_others(ps_client client, ps_avatar *avatars, uint32_t capacity, uint32_t *count);

/* The further players in view, where the link cannot carry all of them in ps_get_others. There can be a thousand, so draw them with a cheap
   model. They move only roughly and have no components. A player moves between the two lists without a jump. */
ps_status ps_get_crowd(ps_client client, ps_avatar *avatars, uint32_t capacity, uint32_t *count);

enum { PS_BODY_DROP = 0, PS_BODY_STRUCTURE = 1, PS_BODY_ENTITY = 2 };
enum { PS_SHAPE_SPHERE = 1, PS_SHAPE_BOX = 2 };

typedef struct ps_body {
    uint64_t id;
    uint64_t owner; /* who built a structure */
    int32_t kind;   /* PS_BODY_* */
    int32_t number; /* of its item, structure or entity type; 0 for an entity type that the manifest lacks */
    int32_t shape;  /* PS_SHAPE_* */
    ps_vec3 half_extents;
    ps_placement centre;
} ps_body;

/* The item drops, structures and entities in view, interpolated for this frame. There are at most 255, but with PS_OPTION_SCENERY
   a town has thousands of structures. */
ps_status ps_get_bodies(ps_client client, ps_body *bodies, uint32_t capacity, uint32_t *count);

/* Copies a component of this player, or of a player or body in view, into its generated struct. Returns PS_NONE, and zeros, if the
   entity has none or it has not arrived yet. */
ps_status ps_get_component(ps_client client, uint64_t id, int32_t is_player, int32_t component, void *value, uint32_t size);

enum {
    PS_TEXT_PROBLEM = 1,
    PS_TEXT_SERVER = 2,     /* the player's server, for diagnostics */
    PS_TEXT_OWN_NAME = 3,
    PS_TEXT_PLAYER = 4,     /* id: a player. PS_NONE until a lookup in the background has returned. */
    PS_TEXT_ITEM = 5,       /* id: its number, as for the rest */
    PS_TEXT_RECIPE = 6,
    PS_TEXT_TECHNOLOGY = 7,
    PS_TEXT_STRUCTURE = 8,
    PS_TEXT_ENTITY_TYPE = 9,
    PS_TEXT_PIECE = 10,
    PS_TEXT_PLANT = 11
};

/* Copies a name or message. *count includes the final zero. */
ps_status ps_get_text(ps_client client, int32_t kind, uint64_t id, char *text, uint32_t capacity, uint32_t *count);

typedef struct ps_item { int32_t number; uint32_t units; } ps_item;

enum {
    PS_ITEMS_CARRIED = 1,
    PS_ITEMS_GAINED = 2,   /* by the action of the last event */
    PS_ITEMS_CONTENTS = 3, /* of that action's structure */
    PS_ITEMS_INPUTS = 4,   /* number: a recipe */
    PS_ITEMS_OUTPUTS = 5,  /* number: a recipe */
    PS_ITEMS_COST = 6,     /* number: a structure */
    PS_ITEMS_PIECE = 7,    /* number: a piece. What it costs. */
    PS_ITEMS_PLANT = 8     /* number: a plant. What a harvest gives. */
};

ps_status ps_get_items(ps_client client, int32_t kind, int32_t number, ps_item *items, uint32_t capacity, uint32_t *count);

/* The SDK's ClientStatistics and NetworkQuality explain these. */
typedef struct ps_statistics {
    int64_t transfers, sessions_lost, corrections, inputs_made, inputs_safe, inputs_safe_broken, inputs_lost;
    float correction_metres_max, round_trip_seconds, jitter_seconds, view_delay_seconds;
    float loss_in, loss_out, bytes_in_per_second, bytes_out_per_second;
} ps_statistics;

ps_status ps_get_statistics(ps_client client, ps_statistics *statistics);

/* More of NetworkQuality: whether lag comes from the server or from the player's link. Each flag is 0 or 1. */
typedef struct ps_network_status {
    float input_lag_seconds, snapshots_per_second;
    int32_t is_server_busy, is_download_limited, is_upload_limited;
} ps_network_status;

ps_status ps_get_network_status(ps_client client, ps_network_status *status);

/* ---- Actions ---- */

enum { PS_HAND_RIGHT = 0, PS_HAND_LEFT = 1 };

/* With the fields of ps_action that each uses. Places and targets must be within 6 m of the hand. */
enum {
    PS_ACT_DIG = 1,        /* place, radius (0.5 to 2 m) */
    PS_ACT_FILL = 2,       /* place, radius, number (a material) */
    PS_ACT_TAKE = 3,       /* target (an item drop) */
    PS_ACT_DROP = 4,       /* place, number (an item), units */
    PS_ACT_CRAFT = 5,      /* number (a recipe), units (1 to 255 times) */
    PS_ACT_LEARN = 6,      /* number (a technology) */
    PS_ACT_TRADE = 7,      /* target (a player within 2.5 m), number, units, and asked unless it is a gift */
    PS_ACT_BUILD = 8,      /* place, number (a structure) */
    PS_ACT_STORE = 9,      /* target (a structure), number, units; with 0 units it only reads the contents */
    PS_ACT_FETCH = 10,     /* target, number, units */
    PS_ACT_DISMANTLE = 11, /* target */
    PS_ACT_INSTRUCT = 12,  /* target (a machine), number (a recipe) */
    PS_ACT_STRIKE = 13,    /* target */
    PS_ACT_MEND = 14,      /* target */
    PS_ACT_GAME = 15,      /* only in a result: ps_perform */

    PS_ACT_PLACE_PIECE = 16,     /* all as ps_get_site has set them */
    PS_ACT_STRIKE_PIECE = 17,    /* target (a piece) */
    PS_ACT_MEND_PIECE = 18,      /* target */
    PS_ACT_DISMANTLE_PIECE = 19, /* target */
    PS_ACT_HARVEST = 20          /* target (a plant) */
};

typedef struct ps_action {
    int32_t kind; /* PS_ACT_* */
    int32_t hand; /* PS_HAND_* */
    uint64_t target;
    ps_vec3 place;
    float radius;
    int32_t number;
    uint32_t units; /* of an item: 64 to 16,320 of a material, rounded down to a multiple of 64, or 1 to 255 of any other */
    ps_item asked;
} ps_action;

/* Queues an action, and sets *number to what its one PS_EVENT_ACTION repeats. Six are sent per second, and those of two hands
   go together. It fails while 16,384 results are unread. */
ps_status ps_act(ps_client client, const ps_action *action, uint32_t *number);

/* The same for an action of the game, given as its generated struct. target is a player, a body or 0. */
ps_status ps_perform(
    ps_client client, int32_t action, const void *value, uint32_t size, uint64_t target, int32_t is_player, int32_t hand,
    uint32_t *number);

/* Sends 1 to 200 bytes of chat. Returns PS_NONE if the player is not in the game, or exceeds two lines a second after five. */
ps_status ps_say(ps_client client, const char *text);

/* Reports another player to the operators, with a reason of 0 to 200 bytes. The server adds the chat that this player has received.
   One PS_EVENT_REPORT follows within 20 s. Returns PS_NONE if the player is not in the game, or the previous report is still open. */
ps_status ps_report(ps_client client, uint64_t player, const char *reason);

/* ---- Terrain ---- */

typedef struct ps_vertex { ps_vec3 position, normal; int32_t material; } ps_vertex;
typedef struct ps_mesh {
    ps_vec3 position; /* which its vertices count from */
    int32_t level;    /* of detail; 0 is the finest */
    uint32_t vertex_count, index_count;
} ps_mesh;

/* Copies a mesh, with three indices per triangle. It exists from its PS_EVENT_MESH_ADDED until its PS_EVENT_MESH_REMOVED. */
ps_status ps_get_mesh(
    ps_client client, uint32_t number, ps_vertex *vertices, uint32_t vertex_capacity, int32_t *indices, uint32_t index_capacity);

/* Each field is 0 for its default. */
typedef struct ps_terrain_limits {
    uint32_t meshes_per_frame;   /* the most that an update adds or removes; 16 by default. Below 8, old and new ones overlap briefly. */
    uint32_t vertices_per_frame; /* the most that an update adds; 50,000 by default. A larger mesh comes alone. */
    uint64_t cores;              /* the meshing thread's affinity mask on Linux, Android and Windows; all cores by default */
} ps_terrain_limits;

/* Limits the meshes that one update brings, and chooses the cores that build them. It may be called at any time. */
ps_status ps_set_terrain_limits(ps_client client, const ps_terrain_limits *limits);

typedef struct ps_terrain_material {
    uint32_t colour;  /* 0xRRGGBB in sRGB */
    int32_t hardness; /* stone has 16 */
} ps_terrain_material;

/* A material of a vertex or a hit, 0 to 15. Those from 8 on are the game's own: PS_NONE unless the manifest has it. */
ps_status ps_get_material(ps_client client, int32_t number, ps_terrain_material *material);

/* A field that the game has declared for its planet, such as a biome. Returns PS_NONE until the player is in the world. */
ps_status ps_get_field(ps_client client, const char *name, const ps_vec3 *place, float *value);

typedef struct ps_ray { ps_vec3 from, direction; float length; } ps_ray;
typedef struct ps_hit { ps_vec3 position, normal; float distance; int32_t material; } ps_hit;

/* Casts a ray at the terrain. Returns PS_NONE if it hits nothing. */
ps_status ps_raycast(ps_client client, const ps_ray *ray, ps_hit *hit);

/* ---- Pieces and plants ----
   The manifest has their kinds: pieces have the numbers 1 to 255, and plants 1 to 63. Players collide with both. So if the world's game
   has any, a client with a manifest ends in PS_STATE_FAILED with PS_REASON_UPDATE_NEEDED, unless it has PS_OPTION_SCENERY and the
   manifest has some. A piece that is newer than the manifest has a negative number, no name, and one grey box. */

enum { PS_SCENERY_PIECE = 1, PS_SCENERY_PLANT = 2 };

typedef struct ps_scenery_box {
    ps_placement centre; /* relative to the foot of the piece or plant */
    ps_vec3 half_extents;
    uint32_t colour;     /* 0xRRGGBB in sRGB */
    int32_t is_solid;    /* 0 for what is only drawn, such as leaves */
} ps_scenery_box;

/* The shape of a kind of piece or plant, for a host without a model of it. Returns PS_NONE if there is no such number. */
ps_status ps_get_boxes(ps_client client, int32_t kind, int32_t number, ps_scenery_box *boxes, uint32_t capacity, uint32_t *count);

/* The pieces or plants of one kind in a cube of about 50 m, for one instanced draw call. Batches reach about 180 m. */
typedef struct ps_batch {
    ps_vec3 position;  /* which its instances count from */
    int32_t kind;      /* PS_SCENERY_* */
    int32_t number;    /* of its piece or plant */
    uint32_t strength; /* the damage at which such a piece falls apart; 0 if it never does, and for plants */
} ps_batch;

typedef struct ps_batch_instance { uint64_t id; ps_placement foot; uint32_t damage; } ps_batch_instance;

/* Copies a batch as of its last PS_EVENT_BATCH_CHANGED. It exists until its PS_EVENT_BATCH_REMOVED. */
ps_status ps_get_batch(
    ps_client client, uint32_t number, ps_batch *batch, ps_batch_instance *instances, uint32_t capacity, uint32_t *count);

typedef struct ps_scenery_target {
    uint64_t id;      /* the target of an action */
    uint64_t owner;   /* who placed a piece */
    int32_t kind;     /* PS_SCENERY_* */
    int32_t number;   /* of its piece or plant */
    uint32_t damage;
    ps_vec3 position; /* where the ray meets it */
} ps_scenery_target;

/* The piece or plant within reach that a ray from the hand or the eyes meets before any terrain or structure. Returns PS_NONE, and
   zeros, if there is none. */
ps_status ps_point_at(ps_client client, const ps_vec3 *from, const ps_vec3 *direction, ps_scenery_target *target);

typedef struct ps_site {
    ps_placement foot; /* for a preview */
    int32_t refusal;   /* PS_REFUSAL_*, as far as the client knows. The server also checks other players, ownership and the game's rules. */
    ps_action action;  /* for ps_act, until the next ps_recentre. Change only its hand. */
} ps_site;

/* Where the piece with this number would go if it is aimed along a ray. It snaps to the nearest base. Away from any, a foundation
   begins one; for other pieces, and until the player is in the world, it returns PS_NONE and zeros. */
ps_status ps_get_site(ps_client client, int32_t number, const ps_vec3 *from, const ps_vec3 *direction, ps_site *site);

/* ---- Streams, such as voice ----
   The manifest has their numbers and rates. The library never looks into a frame: the host brings the codec. */

/* Sends a frame to the players nearby, with the next ps_update. Send frames at the stream's rate, or pause. Returns PS_NONE if the frame
   is dropped: it is too large, it exceeds the stream's rates, or the player is not in the game. */
ps_status ps_send_stream_frame(ps_client client, int32_t stream, const void *bytes, uint32_t size);

typedef struct ps_stream_frame {
    uint64_t speaker; /* the id of one of the avatars, for its place */
    int32_t stream;
    uint32_t size;    /* 0 for a gap: the frame has not come in time, and a decoder should conceal it. A pause begins with gaps too. */
    uint8_t bytes[256];
} ps_stream_frame;

/* Takes the next frame of another player whose time has come, or returns PS_NONE. Call it after ps_update until it does, and play what
   it gives at once. Each speaker's frames come in order and at the stream's rate, because a jitter buffer has delayed them. */
ps_status ps_next_stream_frame(ps_client client, ps_stream_frame *frame);

/* The own frames that were refused so far, or found no room on the uplink in time. */
ps_status ps_get_dropped_stream_frames(ps_client client, int64_t *count);

/* ---- Events ---- */

/* With the fields of ps_event that each sets. The others are zero, and texts empty. */
enum {
    PS_EVENT_STATE = 1,          /* state, reason, text */
    PS_EVENT_WARNING = 2,        /* reason, text */
    PS_EVENT_ACTION = 3,         /* number, result */
    PS_EVENT_CHAT = 4,           /* player (0 for an operator), name, text */
    PS_EVENT_TRADE = 5,          /* player, trade. To accept an offer, trade with given and asked swapped within ten seconds. */
    PS_EVENT_TELEPORTED = 6,     /* the player was teleported, however short the way; the view has jumped in this frame */
    PS_EVENT_MESH_ADDED = 7,     /* number, mesh */
    PS_EVENT_MESH_REMOVED = 8,   /* number. Its replacements are there by the end of this frame. */
    PS_EVENT_REQUEST_ROW = 9,    /* number, name, value, player */
    PS_EVENT_REQUEST_DONE = 10,  /* number, failure, text, value */
    PS_EVENT_REFRESH_TOKEN = 11, /* name, text. Store both before the next event. Empty text: the login has ended. */
    PS_EVENT_PROOF_NEEDED = 12,  /* number. Get a new proof for ps_answer_proof; also when a login must be renewed. */
    PS_EVENT_HTTP = 13,          /* number, http. Perform the request, and call ps_answer_http. */
    PS_EVENT_REPORT = 14,        /* player, value: the outcome of ps_report */
    PS_EVENT_BATCH_CHANGED = 15, /* number, value: its instances. It is new, or replaces the batch with this number. */
    PS_EVENT_BATCH_REMOVED = 16  /* number */
};

/* After the first and the last, the report may or may not be stored. */
enum {
    PS_REPORT_OUTCOME_NO_ANSWER, PS_REPORT_OUTCOME_STORED, PS_REPORT_OUTCOME_OWN_PLAYER, PS_REPORT_OUTCOME_UNKNOWN_PLAYER,
    PS_REPORT_OUTCOME_TOO_MANY, PS_REPORT_OUTCOME_UNAVAILABLE
};

enum { PS_OUTCOME_DONE, PS_OUTCOME_REFUSED, PS_OUTCOME_NOT_PLAYING, PS_OUTCOME_TOO_MANY, PS_OUTCOME_UNKNOWN };

enum {
    PS_REFUSAL_NONE, PS_REFUSAL_IMPOSSIBLE, PS_REFUSAL_TOO_SOON, PS_REFUSAL_OUT_OF_REACH, PS_REFUSAL_BLOCKED, PS_REFUSAL_NOT_CARRIED,
    PS_REFUSAL_GONE, PS_REFUSAL_ELSEWHERE, PS_REFUSAL_FULL, PS_REFUSAL_NOTHING, PS_REFUSAL_UNREACHABLE, PS_REFUSAL_OVERLOADED,
    PS_REFUSAL_UNLEARNED, PS_REFUSAL_INEXPERIENCED, PS_REFUSAL_NOT_OWNER, PS_REFUSAL_UNSUPPORTED
};

/* After the first three, the same request may succeed later. */
enum {
    PS_FAILURE_NONE, PS_FAILURE_UNREACHABLE, PS_FAILURE_UNAVAILABLE, PS_FAILURE_TOO_MANY_REQUESTS, PS_FAILURE_UNAUTHORIZED,
    PS_FAILURE_REFUSED, PS_FAILURE_MALFORMED, PS_FAILURE_NAME_TAKEN, PS_FAILURE_NO_SUCH_PLAYER, PS_FAILURE_TOO_SOON, PS_FAILURE_INTERNAL
};

typedef struct ps_result {
    int32_t kind;    /* PS_ACT_* */
    int32_t outcome; /* PS_OUTCOME_*. UNKNOWN: the answer was lost with a server; the inventory shows what happened. */
    int32_t refusal; /* PS_REFUSAL_* */
    uint32_t spent;  /* the units that were used; for a strike or repair, the damage of the structure or piece */
    uint64_t body;   /* the item drop, structure or piece */
} ps_result;

typedef struct ps_trade { ps_item given, asked; int32_t is_done; } ps_trade;

/* Send authorization as that header and body as application/json, unless they are empty. */
typedef struct ps_http { const char *method, *url, *authorization, *body; } ps_http;

typedef struct ps_event {
    int32_t kind; /* PS_EVENT_* */
    uint32_t number;
    uint64_t player;
    int64_t value;
    int32_t state, reason, failure;
    const char *name, *text;
    ps_result result;
    ps_trade trade;
    ps_mesh mesh;
    ps_http http;
} ps_event;

/* Takes the oldest event, or returns PS_NONE. Its texts are valid until the next call of this function or ps_close. */
ps_status ps_next_event(ps_client client, ps_event *event);

#ifdef __cplusplus
}
#endif

#endif
