// One library's side of ComfortFigures: comfort GATEWAY NAME view|all. It prints a line for each figure, and "teleport" when it wants the
// next one. With "view" it ends after the first view.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <random>
#include <thread>
#include <vector>

#include <planetary.h>

#include "host.h"

using Clock = std::chrono::steady_clock;

constexpr int frames_per_second = 72;
constexpr const char *password = "measured on its own";

static ps_client client;
static ps_player player;
static std::map<uint32_t, std::vector<ps_vec3>> finest_meshes;
static int most_added, most_removed, requests_done;
static Clock::time_point due;
static Clock::time_point deadline;

static double cpu_seconds() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

static double distance(ps_vec3 a, ps_vec3 b) { return std::hypot(a.x - b.x, a.y - b.y, a.z - b.z); }

static void copy_mesh(const ps_event &event) {
    std::vector<ps_vertex> vertices(event.mesh.vertex_count);
    std::vector<int32_t> indices(event.mesh.index_count);
    check(ps_get_mesh(client, event.number, vertices.data(), event.mesh.vertex_count, indices.data(), event.mesh.index_count));
    if (event.mesh.level > 0) return;

    const ps_vec3 origin = event.mesh.position;
    auto &points = finest_meshes[event.number];
    for (const ps_vertex &vertex : vertices)
        points.push_back({origin.x + vertex.position.x, origin.y + vertex.position.y, origin.z + vertex.position.z});
}

static void frame(const ps_controls &controls = {}, std::chrono::microseconds late = {}) {
    due += std::chrono::nanoseconds(1000000000 / frames_per_second);
    std::this_thread::sleep_until(due + late);
    check(ps_update_for_display(client, &controls, std::chrono::duration<double>(due.time_since_epoch()).count()));

    int added = 0, removed = 0;
    for (ps_event event; check(ps_next_event(client, &event));) {
        if (event.kind == PS_EVENT_REQUEST_DONE) requests_done++;
        if (event.kind == PS_EVENT_MESH_ADDED) {
            added++;
            copy_mesh(event);
        } else if (event.kind == PS_EVENT_MESH_REMOVED) {
            removed++;
            finest_meshes.erase(event.number);
        }
    }

    most_added = std::max(most_added, added);
    most_removed = std::max(most_removed, removed);
    check(ps_get_player(client, &player));
    if (player.state == PS_STATE_FAILED || due > deadline) {
        std::fprintf(stderr, "The client has failed or timed out, in state %d for reason %d.\n", player.state, player.reason);
        std::exit(1);
    }
}

static bool stands_on_finest_mesh() {
    for (const auto &[number, points] : finest_meshes) {
        if (distance(points[0], player.feet) > 50) continue;
        for (const ps_vec3 &point : points)
            if (distance(point, player.feet) < 1) return true;
    }
    return false;
}

static void measure_terrain(const char *name, double began) {
    while (!stands_on_finest_mesh()) frame();
    std::printf("%s-ground %f\n", name, cpu_seconds() - began);
    while (!(player.flags & PS_FLAG_TERRAIN_COMPLETE)) frame();
    std::printf("%s-view %f\n", name, cpu_seconds() - began);
}

static void measure_teleport(const char *name) {
    std::puts("teleport");
    std::fflush(stdout);
    const ps_vec3 from = player.feet;
    double began;
    do {
        began = cpu_seconds();
        frame();
    } while (distance(from, player.feet) < 1000);
    measure_terrain(name, began);
}

// The first second, in which the player speeds up, does not count.
static void measure_motion() {
    constexpr int frames = 4 * frames_per_second;
    std::mt19937 random(1);
    double last_step = 0, differences = 0, steps = 0;
    for (int i = -frames_per_second; i < frames; i++) {
        const ps_vec3 from = player.avatar.body.position;
        frame({0, 1, {0, 0, 1}, PS_BUTTON_RUN}, std::chrono::microseconds(random() % 4001));
        const double step = distance(from, player.avatar.body.position);
        if (i >= 0) {
            differences += std::abs(step - last_step);
            steps += step;
        }
        last_step = step;
    }
    std::printf("unevenness %f\nstep %f\n", 1000 * differences / frames, 1000 * steps / frames);
}

int main(int, char **arguments) {
    const ps_options options = {PS_ABI_VERSION, PS_AXES_UNITY, 0, 0, 0, arguments[1], nullptr};
    check(ps_open(&options, &client));
    const ps_terrain_limits limits = {0, 0, own_cores()};
    check(ps_set_terrain_limits(client, &limits));
    due = Clock::now();
    deadline = due + std::chrono::minutes(5);

    uint32_t request;
    check(ps_create_account(client, arguments[2], password, &request));
    while (requests_done < 1) frame();
    check(ps_log_in(client, arguments[2], password, &request));
    while (requests_done < 2) frame();

    const double began = cpu_seconds();
    check(ps_connect(client));
    measure_terrain("login", began);
    if (arguments[3][0] == 'v') return check(ps_close(client)) ? 0 : 1;

    measure_teleport("mountain");
    measure_teleport("back");
    measure_motion();
    std::printf("added %d\nremoved %d\n", most_added, most_removed);
    return check(ps_close(client)) ? 0 : 1;
}
