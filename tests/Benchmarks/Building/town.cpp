// The C library's side of TownHost: town GATEWAY MANIFEST. Two players talk and walk around the pole for a minute.
// It prints a name and a value on each line.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "../Clients/host.h"

using Clock = std::chrono::steady_clock;

static std::map<std::string, std::vector<double>> microseconds;

#define TIMED(function, ...) timed(#function, [&] { return function(__VA_ARGS__); })

template <typename Call> static bool timed(const char *name, Call call) {
    const auto began = Clock::now();
    const ps_status status = call();
    microseconds[name].push_back(std::chrono::duration<double, std::micro>(Clock::now() - began).count());
    return check(status);
}

struct Player {
    const char *name;
    ps_client client = {};
    ps_player self = {};
    uint32_t creation = 0, heard = 0;
    std::map<uint32_t, std::vector<ps_batch_instance>> batches = {};

    void take(const ps_event &event) {
        uint32_t number;
        if (event.kind == PS_EVENT_REQUEST_DONE)
            check(event.number == creation ? ps_log_in(client, name, "measured on its own", &number) : ps_connect(client));
        if (event.kind == PS_EVENT_BATCH_REMOVED) batches.erase(event.number);
        if (event.kind != PS_EVENT_BATCH_CHANGED) return;

        ps_batch batch;
        auto &instances = batches[event.number];
        instances.resize(event.value);
        TIMED(ps_get_batch, client, event.number, &batch, instances.data(), static_cast<uint32_t>(instances.size()), &number);
    }

    void play(int frame) {
        check(ps_get_player(client, &self));
        const float x = self.planet_centre.x + 12 * std::cos(frame / 270.f), z = self.planet_centre.z + 12 * std::sin(frame / 270.f);
        const ps_controls controls = {0, 1, {x - self.feet.x, 0, z - self.feet.z}, 0};
        self.state == PS_STATE_PLAYING ? TIMED(ps_update, client, &controls) : check(ps_update(client, &controls));
        for (ps_event event; check(ps_next_event(client, &event));) take(event);
        if (self.state != PS_STATE_PLAYING) return;

        const ps_vec3 eyes = {self.feet.x, self.feet.y + 1.6f, self.feet.z}, aim = {0.8f, -0.6f, 0};
        const uint8_t voice[40] = {};
        ps_scenery_target target;
        ps_site site;
        TIMED(ps_point_at, client, &eyes, &aim, &target);
        TIMED(ps_get_site, client, 1, &eyes, &aim, &site);
        if (frame * 50 % 90 < 50) TIMED(ps_send_stream_frame, client, 1, voice, sizeof voice);
        for (ps_stream_frame next; TIMED(ps_next_stream_frame, client, &next);) heard += next.size > 0;
    }
};

int main(int, char **arguments) {
    std::ostringstream file;
    file << std::ifstream(arguments[2]).rdbuf();
    const std::string manifest = file.str();
    const uint32_t flags = PS_OPTION_SCENERY | PS_OPTION_NO_TERRAIN;
    const ps_options options = {PS_ABI_VERSION, PS_AXES_UNITY, flags, 0, 0, arguments[1], manifest.c_str()};
    Player players[] = {{"bot-speaker"}, {"bot-listener"}};
    for (auto &player : players) {
        check(ps_open(&options, &player.client));
        check(ps_create_account(player.client, player.name, "measured on its own", &player.creation));
    }

    auto due = Clock::now();
    for (int frame = 0; frame < 60 * 90; frame++) {
        std::this_thread::sleep_until(due += std::chrono::nanoseconds(1000000000 / 90));
        for (auto &player : players) player.play(frame);
    }

    size_t shown = 0;
    for (auto &[number, instances] : players[0].batches) shown += instances.size();
    std::printf("pieces and plants shown\t%zu\nvoice frames heard\t%u\n", shown, players[0].heard);
    for (auto &[name, times] : microseconds) {
        std::sort(times.begin(), times.end());
        std::printf("%s, p99, us\t%f\n", name.c_str(), times[(times.size() - 1) * 99 / 100]);
    }

    return check(ps_close(players[0].client)) && check(ps_close(players[1].client)) && shown > 0 && players[0].heard > 0 ? 0 : 1;
}
