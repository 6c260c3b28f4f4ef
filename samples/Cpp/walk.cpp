// Plays the survival game until Ctrl+C: walk GATEWAY MANIFEST NAME [MICROPHONE [HEARD]]. An engine does the same in its frame loop.
#include <chrono>
#include <cmath>
#include <csignal>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include <planetary.h>

#include "Survival.h"
#include "check.h"
#include "voice.h"

namespace {

const char *const password = "a long password";
const int32_t voice_stream = 1, voice_bytes_per_second = 2000;
volatile std::sig_atomic_t is_interrupted = 0;

std::string text(ps_client client, int32_t kind, uint64_t id = 0) {
    char buffer[1024];
    uint32_t count;
    return check(ps_get_text(client, kind, id, buffer, sizeof buffer, &count)) ? buffer : "";
}

class Game {
public:
    Game(const ps_options &options, const char *name, Voice &voice) : name_(name), voice_(voice) {
        check(ps_open(&options, &client_));
        check(ps_create_account(client_, name, password, &creation_));
    }

    Game(const Game &) = delete;
    Game &operator=(const Game &) = delete;
    ~Game() { ps_close(client_); }

    // False once the player has left.
    bool frame(double display_seconds) {
        if (is_interrupted && player_.state == PS_STATE_IDLE) return false;
        if (is_interrupted) check(ps_leave(client_));

        const ps_controls controls = around_the_pole();
        if (player_.state == PS_STATE_PLAYING) voice_.speak(client_, display_seconds);
        check(ps_update_for_display(client_, &controls, display_seconds));
        for (ps_event event; check(ps_next_event(client_, &event));) handle(event);
        voice_.listen(client_);

        check(ps_get_player(client_, &player_));
        if (player_.state == PS_STATE_PLAYING && (player_.flags & PS_FLAG_GAME_ACTIVE)) play();
        return player_.state != PS_STATE_LEFT;
    }

private:
    void handle(const ps_event &event) {
        uint32_t request;
        switch (event.kind) {
        case PS_EVENT_REQUEST_DONE:
            if (event.failure != PS_FAILURE_NONE && event.failure != PS_FAILURE_NAME_TAKEN) throw std::runtime_error(event.text);
            check(event.number == creation_ ? ps_log_in(client_, name_, password, &request) : ps_connect(client_));
            break;
        case PS_EVENT_STATE:
            if (event.state == PS_STATE_FAILED) throw std::runtime_error(event.text);
            if (event.state == PS_STATE_LEFT) std::cout << "Left." << std::endl;
            if (*event.text) std::cout << event.text << std::endl;
            break;
        case PS_EVENT_CHAT:
            std::cout << event.name << " says: " << event.text << std::endl;
            break;
        case PS_EVENT_ACTION:
            std::cout << (event.number == dig_ ? "Dig" : "Heal") << ": outcome " << event.result.outcome << ", refusal "
                      << event.result.refusal << std::endl;
            break;
        case PS_EVENT_MESH_ADDED:
            // An engine uploads them, and draws them at event.mesh.position.
            vertices_.resize(event.mesh.vertex_count);
            indices_.resize(event.mesh.index_count);
            check(ps_get_mesh(client_, event.number, vertices_.data(), event.mesh.vertex_count, indices_.data(), event.mesh.index_count));
            meshes_++;
            break;
        case PS_EVENT_MESH_REMOVED:
            meshes_--;
            break;
        case PS_EVENT_BATCH_CHANGED:
            // An engine draws a model, or the boxes of ps_get_boxes, at each instance.
            take_batch(event.number, static_cast<uint32_t>(event.value));
            break;
        case PS_EVENT_BATCH_REMOVED:
            batches_.erase(event.number);
            break;
        }
    }

    void take_batch(uint32_t number, uint32_t count) {
        ps_batch batch;
        batches_[number].resize(count);
        check(ps_get_batch(client_, number, &batch, batches_[number].data(), count, &count));
    }

    void play() {
        // In the first frames, a ray would hit ground that other players have dug away.
        if (dig_ == 0 && frames_ > 48) begin();

        const std::string server = text(client_, PS_TEXT_SERVER);
        if (server == server_ && ++frames_ % 72 != 0) return;

        size_t instances = 0;
        for (const auto &batch : batches_) instances += batch.second.size();

        survival_health health;
        ps_statistics counted;
        check(ps_get_component(client_, player_.avatar.id, 1, SURVIVAL_COMPONENT_HEALTH, &health, sizeof health));
        check(ps_get_statistics(client_, &counted));
        std::cout << "On " << (server_ = server) << ": " << counted.transfers << " transfers, " << counted.sessions_lost
                  << " sessions lost, " << counted.inputs_safe << " inputs safe, " << counted.inputs_lost + counted.inputs_safe_broken
                  << " inputs lost, " << counted.corrections << " corrections, " << meshes_ << " meshes, " << instances
                  << " pieces and plants, " << voice_.frames_heard() << " frames of voice, health " << 100 - health.damage << std::endl;
    }

    void begin() {
        // Outwards, away from the player's way.
        const ps_vec3 feet = player_.feet, out = outwards();
        const ps_ray ray = {{feet.x + 300 * out.x, feet.y + 300 * out.y, feet.z + 200}, {0, 0, -1}, 500};
        ps_hit hit;
        ps_action dig = {};
        dig.kind = PS_ACT_DIG;
        dig.place = check(ps_raycast(client_, &ray, &hit)) ? hit.position : feet;
        dig.radius = 50;
        check(ps_act(client_, &dig, &dig_));

        const survival_heal heal = {};
        uint32_t number;
        check(ps_perform(client_, SURVIVAL_ACTION_HEAL, &heal, sizeof heal, 0, 0, PS_HAND_RIGHT, &number));
        check(ps_say(client_, "Hello from C++"));
    }

    // The direction from the pole to the player, and as z the distance.
    ps_vec3 outwards() const {
        const float x = player_.feet.x - player_.planet_centre.x, y = player_.feet.y - player_.planet_centre.y;
        const float distance = std::hypot(x, y) + 1;
        return {x / distance, y / distance, distance};
    }

    // A circle of 20 m, once the player has dug.
    ps_controls around_the_pole() const {
        const ps_vec3 out = outwards();
        const float inwards = (out.z - 2000) / 500;
        return {0, frames_ > 72 ? 1.0f : 0.0f, {-out.y - inwards * out.x, out.x - inwards * out.y, 0}, PS_BUTTON_RUN};
    }

    const char *name_;
    Voice &voice_;
    ps_client client_ = 0;
    ps_player player_ = {};
    uint32_t creation_ = 0, dig_ = 0;
    int frames_ = 0, meshes_ = 0;
    std::string server_;
    std::vector<ps_vertex> vertices_;
    std::vector<int32_t> indices_;
    std::map<uint32_t, std::vector<ps_batch_instance>> batches_;
};

void run(const char *gateway, const char *manifest_path, const char *name, Voice voice) {
    std::ostringstream file;
    if (!(file << std::ifstream(manifest_path).rdbuf())) throw std::runtime_error(std::string(manifest_path) + " cannot be read.");

    const std::string manifest = file.str();
    const uint32_t flags = PS_OPTION_COUNTERCLOCKWISE | PS_OPTION_SCENERY;
    Game game({PS_ABI_VERSION, PS_AXES_UNREAL, flags, 25, 100, gateway, manifest.c_str()}, name, voice);
    for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { is_interrupted = 1; });

    // Like a display, this loop shows frames at even times, and skips those that it misses. With OpenXR, pass predictedDisplayTime.
    using clock = std::chrono::steady_clock;
    const std::chrono::nanoseconds period(1000000000 / 72);
    for (clock::time_point shown = clock::now() + period;; std::this_thread::sleep_until(shown)) {
        while (shown <= clock::now()) shown += period;
        if (!game.frame(std::chrono::duration<double>(shown.time_since_epoch()).count())) return;
    }
}

} // namespace

int main(int count, char **arguments) try {
    if (count == 2 && arguments[1] == std::string("--hashes")) {
        char hashes[2048];
        uint32_t length;
        check(ps_get_hashes(hashes, sizeof hashes, &length));
        std::cout << hashes;
    } else if (count >= 4 && count <= 6) {
        const char *microphone = count > 4 ? arguments[4] : "", *heard = count > 5 ? arguments[5] : "";
        run(arguments[1], arguments[2], arguments[3], Voice(voice_stream, voice_bytes_per_second, microphone, heard));
    } else {
        throw std::runtime_error("Usage: walk GATEWAY MANIFEST NAME [MICROPHONE [HEARD]], or walk --hashes");
    }
    return 0;
} catch (const std::exception &problem) {
    std::cerr << problem.what() << std::endl;
    return 1;
}
