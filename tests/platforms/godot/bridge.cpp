// A GDNative library that logs in, digs a hole, and passes the meshes to main.gd. Debian has no headers for Godot's C API, so each
// frame's results go through a file.
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include <planetary.h>

namespace {

enum Record : uint32_t { end, added, removed, complete };

ps_client client;
uint32_t creation, dig;
ps_vec3 hole;
int frames_since_dig;

bool check(ps_status status) {
    if (status >= 0) return status == PS_OK;
    std::fprintf(stderr, "%s\n", ps_last_error());
    std::_Exit(1);
}

template <typename... T> void put(std::ostream &file, const T &...values) {
    (file.write(reinterpret_cast<const char *>(&values), sizeof values), ...);
}

void handle(const ps_event &event, std::ostream &file) {
    uint32_t request;
    if (*event.text && event.kind != PS_EVENT_REFRESH_TOKEN) std::puts(event.text);
    if (event.kind == PS_EVENT_REQUEST_DONE)
        check(event.number == creation ? ps_log_in(client, "godot", "a long password", &request) : ps_connect(client));
    if (event.kind == PS_EVENT_ACTION && event.result.outcome == PS_OUTCOME_DONE) frames_since_dig = 1;
    if (event.kind == PS_EVENT_MESH_REMOVED) put(file, removed, event.number);
    if (event.kind != PS_EVENT_MESH_ADDED) return;

    std::vector<ps_vertex> vertices(event.mesh.vertex_count);
    std::vector<int32_t> indices(event.mesh.index_count);
    check(ps_get_mesh(client, event.number, vertices.data(), event.mesh.vertex_count, indices.data(), event.mesh.index_count));
    put(file, added, event.number, event.mesh.position, event.mesh.vertex_count);
    for (const ps_vertex &vertex : vertices) put(file, vertex);
    put(file, event.mesh.index_count);
    for (const int32_t index : indices) put(file, index);
}

} // namespace

// All zeros are Godot's null.
struct Variant { int64_t bytes[3]; };

extern "C" void godot_gdnative_init(void *) {
    const ps_options options = {PS_ABI_VERSION, PS_AXES_OPEN_XR, 0, 0, 0, std::getenv("GATEWAY"), nullptr};
    check(ps_open(&options, &client));
    check(ps_create_account(client, "godot", "a long password", &creation));
}

extern "C" void godot_gdnative_terminate(void *) { check(ps_close_all()); }

extern "C" Variant frame(void *) {
    std::ofstream file(std::string(std::getenv("BRIDGE")) + ".frame", std::ios::binary);
    const ps_controls still = {};
    check(ps_update(client, &still));
    for (ps_event event; check(ps_next_event(client, &event));) handle(event, file);

    ps_player player;
    check(ps_get_player(client, &player));
    const bool is_drawn = player.flags & PS_FLAG_TERRAIN_COMPLETE;
    const ps_ray ahead = {{player.feet.x, player.feet.y + 3, player.feet.z - 3.5f}, {0, -1, 0}, 8};
    ps_hit hit;
    if (is_drawn && dig == 0 && check(ps_raycast(client, &ahead, &hit))) {
        const ps_action action = {PS_ACT_DIG, PS_HAND_RIGHT, 0, hole = hit.position, 2, 0, 0, {}};
        check(ps_act(client, &action, &dig));
    }

    if (frames_since_dig > 0 && ++frames_since_dig > 30 && is_drawn) put(file, complete, player.feet, hole);
    put(file, end);
    return {};
}
