// The C library's side of NativeFigures: native GATEWAY MANIFEST SECONDS LAP_SECONDS RADIUS. It prints a line for each frame of play.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include <planetary.h>

#include "host.h"

using Clock = std::chrono::steady_clock;

static long peak_kilobytes() {
    std::ifstream status("/proc/self/status");
    long kilobytes = 0;
    for (std::string word; status >> word;)
        if (word == "VmHWM:") status >> kilobytes;
    return kilobytes;
}

int main(int, char **arguments) {
    std::ostringstream file;
    file << std::ifstream(arguments[2]).rdbuf();
    const std::string manifest = file.str();
    // No batches, like the managed client that it is compared with.
    const uint32_t flags = PS_OPTION_SCENERY | PS_OPTION_NO_BATCHES;
    const ps_options options = {PS_ABI_VERSION, PS_AXES_UNITY, flags, 0, 0, arguments[1], manifest.c_str()};
    ps_client client;
    uint32_t creation, request, in_view, count, meshes = 0;
    check(ps_open(&options, &client));
    const ps_terrain_limits limits = {0, 0, own_cores()};
    check(ps_set_terrain_limits(client, &limits));
    check(ps_create_account(client, "bot-native", "measured on its own", &creation));

    std::vector<ps_vertex> vertices;
    std::vector<int32_t> indices;
    std::vector<ps_avatar> others(256);
    std::vector<ps_body> bodies;
    const double lap = std::atof(arguments[4]), radius = std::atof(arguments[5]);
    ps_player player = {};
    auto due = Clock::now();
    for (int frames = 0; frames < 90 * std::atoi(arguments[3]) && player.state != PS_STATE_FAILED;) {
        std::this_thread::sleep_until(due += std::chrono::nanoseconds(1000000000 / 90));
        const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
        const double angle = std::fmod(now.count(), lap) / lap * 2 * M_PI;
        const float x = radius * std::cos(angle) - (player.feet.x - player.planet_centre.x);
        const float z = radius * std::sin(angle) - (player.feet.z - player.planet_centre.z);
        const ps_controls controls = {0, std::min(std::hypot(x, z), 1.0f), {x, 0, z}, PS_BUTTON_RUN};
        const auto began = Clock::now();
        check(ps_update(client, &controls));
        const std::chrono::duration<double, std::milli> took = Clock::now() - began;

        for (ps_event event; check(ps_next_event(client, &event));) {
            if (event.kind == PS_EVENT_REQUEST_DONE)
                check(event.number == creation ? ps_log_in(client, "bot-native", "measured on its own", &request) : ps_connect(client));
            if (event.kind != PS_EVENT_MESH_ADDED) continue;
            meshes++;
            vertices.resize(event.mesh.vertex_count);
            indices.resize(event.mesh.index_count);
            check(ps_get_mesh(client, event.number, vertices.data(), event.mesh.vertex_count, indices.data(), event.mesh.index_count));
        }

        check(ps_get_player(client, &player));
        check(ps_get_others(client, others.data(), 256, &in_view));
        ps_status status;
        while ((status = ps_get_bodies(client, bodies.data(), static_cast<uint32_t>(bodies.size()), &count)) == PS_SHORT_BUFFER)
            bodies.resize(2 * count);
        check(status);
        if (player.state != PS_STATE_PLAYING) continue;

        frames++;
        const double seconds = static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
        std::printf("%f %d %u %u %f %ld\n", took.count(), !(player.flags & PS_FLAG_TERRAIN_COMPLETE), in_view, meshes, seconds,
                    frames % 90 == 0 ? peak_kilobytes() : 0);
    }

    return check(ps_close(client)) && player.state == PS_STATE_PLAYING ? 0 : 1;
}
